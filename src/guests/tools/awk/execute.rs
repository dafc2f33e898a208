//! Executes awk bytecode. An instruction that blocks leaves the state unchanged and is retried.

use std::cmp::Ordering;
use std::sync::Arc;

use podlab_machine::image::executable::Flavour;
use podlab_machine::kernel::Kernel;
use podlab_machine::kernel::process::HostPid;

use super::array::Array;
use super::ast::Operator;
use super::bytecode::{GetlineSource, Instruction, Slot, Target, slot};
use super::interpreter::{Awk, Frame, Interrupt, Phase};
use super::value::{Value, to_integer};

type ExecResult = Result<(), Interrupt>;

impl Awk {
    pub(super) fn push(&mut self, value: Value) {
        self.stack.push(value);
    }

    pub(super) fn pop(&mut self) -> Value {
        self.stack.pop().unwrap_or(Value::Unset)
    }

    /// The value `depth` below the top.
    pub(super) fn peek(&self, depth: usize) -> &Value {
        self.stack.len().checked_sub(depth + 1).map_or(&Value::Unset, |index| &self.stack[index])
    }

    pub(super) fn execute(
        &mut self,
        instruction: &Instruction,
        host: HostPid,
        kernel: &mut Kernel<'_>,
    ) -> ExecResult {
        let here = self.pc;
        match instruction {
            Instruction::Push(value) => self.push(value.clone()),
            Instruction::Pop => drop(self.pop()),
            Instruction::Duplicate => self.push(self.peek(0).clone()),
            Instruction::Load(target) => {
                self.check_field_index(*target)?;
                let value = self.load(*target);
                self.push(value);
            }
            Instruction::Store(target) => {
                let value = self.pop();
                self.store(*target, value.clone())?;
                self.push(value);
            }
            Instruction::Increment { target, by, is_prefix } => {
                self.increment(*target, *by, *is_prefix)?
            }
            Instruction::PassVariable(slot) => self.pass_variable(*slot),
            Instruction::Minus => self.unary(|value| Value::Number(-value.number())),
            Instruction::Plus => self.unary(|value| Value::Number(value.number())),
            Instruction::Not => self.unary(|value| Value::from_bool(!value.is_true())),
            Instruction::ToBool => self.unary(|value| Value::from_bool(value.is_true())),
            Instruction::Binary(operator) => self.binary(*operator)?,
            Instruction::Match { is_negated } => self.matches(*is_negated)?,
            Instruction::Jump(_) | Instruction::JumpIf(_) | Instruction::JumpUnless(_) => {
                return self.jump(instruction);
            }
            Instruction::JoinSubscripts(_)
            | Instruction::In(_)
            | Instruction::Delete(_)
            | Instruction::Clear(_)
            | Instruction::IterStart(_)
            | Instruction::IterNext(_)
            | Instruction::IterEnd => return self.execute_array_instruction(instruction),
            Instruction::Call { function, count } => return self.call(*function, *count),
            Instruction::Return => return self.return_from_call(),
            Instruction::Builtin { function, count } => {
                self.call_builtin(function, *count, host, kernel)?
            }
            Instruction::Split { array, has_separator } => self.split(*array, *has_separator)?,
            Instruction::Substitute { is_global, target } => {
                self.substitute(*is_global, *target)?
            }
            Instruction::Print { count, is_formatted, to } => {
                self.print(*count, *is_formatted, *to, host, kernel)?
            }
            Instruction::Getline { from, target } => self.getline(*from, *target, host, kernel)?,
            Instruction::IsInRange(range) => self.push(Value::from_bool(self.ranges[*range])),
            Instruction::SetInRange(range, is_inside) => self.ranges[*range] = *is_inside,
            Instruction::Next | Instruction::NextFile | Instruction::Exit | Instruction::Done => {
                return self.end_section(instruction, host, kernel);
            }
        }

        self.pc = here + 1;
        Ok(())
    }

    fn unary(&mut self, make: fn(&Value) -> Value) {
        let value = self.pop();
        self.push(make(&value));
    }

    fn jump(&mut self, instruction: &Instruction) -> ExecResult {
        self.pc = match instruction {
            Instruction::Jump(to) => *to,
            Instruction::JumpIf(to) if self.pop().is_true() => *to,
            Instruction::JumpUnless(to) if !self.pop().is_true() => *to,
            _ => self.pc + 1,
        };
        Ok(())
    }

    /// Reads a target, popping its field number or key.
    pub(super) fn load(&mut self, target: Target) -> Value {
        match target {
            Target::Variable(Slot::Global(slot::NF)) => {
                Value::Number(self.record.field_count() as f64)
            }
            Target::Variable(slot) => self.stack[slot.stack_index(self.frame_base())].clone(),
            Target::Field => match Self::to_index(self.pop().number()) {
                0 => Value::StrNum(self.record_text()),
                index => self.record.field(index),
            },
            Target::Element(slot) => {
                let key = self.pop_key();
                let array = self.array(slot);
                self.arrays[array].get_or_insert(&key)
            }
        }
    }

    /// `$0`
    pub(super) fn record_text(&mut self) -> Arc<str> {
        let ofs = self.global_text(slot::OFS);
        let format = self.global_text(slot::CONVFMT);
        self.record.text(&ofs, self.flavour, &format)
    }

    fn pop_key(&mut self) -> Arc<str> {
        let key = self.pop();
        self.text(&key)
    }

    /// Writes a target, popping its field number or key.
    pub(super) fn store(&mut self, target: Target, value: Value) -> ExecResult {
        let value = value.into_scalar();
        match target {
            Target::Variable(Slot::Global(slot::NF)) => {
                let count = Self::to_index(value.number());
                self.note_field_limit(count);
                self.record.set_field_count(count);
            }
            Target::Variable(slot) => {
                // Fields are joined late, but with the settings that held when one was assigned.
                if matches!(slot, Slot::Global(slot::OFS | slot::CONVFMT)) {
                    self.record_text();
                }
                let index = slot.stack_index(self.frame_base());
                self.stack[index] = value;
            }
            Target::Field => match Self::to_index(self.pop().number()) {
                0 => {
                    let line = self.text(&value);
                    self.set_record(line)?;
                }
                index => {
                    self.note_field_limit(index);
                    self.record.set_field(index, value);
                }
            },
            Target::Element(slot) => {
                let key = self.pop_key();
                let array = self.array(slot);
                self.arrays[array].set(key, value);
            }
        }
        Ok(())
    }

    fn increment(&mut self, target: Target, by: f64, is_prefix: bool) -> ExecResult {
        // `load` and `store` each pop the field number or key.
        if !matches!(target, Target::Variable(_)) {
            self.push(self.peek(0).clone());
        }
        let old = self.load(target).number();
        self.store(target, Value::Number(old + by))?;
        self.push(Value::Number(if is_prefix { old + by } else { old }));
        Ok(())
    }

    fn binary(&mut self, operator: Operator) -> ExecResult {
        let right = self.pop();
        let left = self.pop();
        let one = left.number();
        let two = right.number();

        let result = match operator {
            Operator::Concatenate => {
                let text = self.text(&left).to_string() + &self.text(&right);
                self.charge_string(&text)?;
                Value::from_text(text)
            }
            Operator::Add => Value::Number(one + two),
            Operator::Subtract => Value::Number(one - two),
            Operator::Multiply => Value::Number(one * two),
            Operator::Divide | Operator::Remainder
                if two == 0.0 && self.flavour == Flavour::Busybox =>
            {
                return Err(Interrupt::RuntimeError("Division by zero".to_owned()));
            }
            Operator::Divide => Value::Number(one / two),
            Operator::Remainder => Value::Number(one % two),
            Operator::Power => Value::Number(super::builtins::power(one, two)),
            comparison => {
                let order = left.compare(&right, self.flavour, &self.global_text(slot::CONVFMT));
                Value::from_bool(holds(comparison, order))
            }
        };

        self.push(result);
        Ok(())
    }

    fn matches(&mut self, is_negated: bool) -> ExecResult {
        let pattern = self.pop();
        let text = self.pop();
        let pattern = self.text(&pattern);
        let text = self.text(&text);
        let pattern = self.regexes.get(&pattern, self.flavour).map_err(Interrupt::RuntimeError)?;
        self.charge_string(&text)?;
        self.push(Value::from_bool(pattern.is_match(&text) != is_negated));
        Ok(())
    }

    fn execute_array_instruction(&mut self, instruction: &Instruction) -> ExecResult {
        self.pc += 1;

        match instruction {
            Instruction::JoinSubscripts(1) => {}
            Instruction::JoinSubscripts(count) => {
                let parts = self.stack.split_off(self.stack.len().saturating_sub(*count));
                let parts: Vec<Arc<str>> = parts.iter().map(|part| self.text(part)).collect();
                let key = parts.join(&*self.global_text(slot::SUBSEP));
                self.push(Value::from_text(key));
            }
            Instruction::In(slot) => {
                let key = self.pop_key();
                let array = self.array(*slot);
                self.push(Value::from_bool(self.arrays[array].contains_key(&key)));
            }
            Instruction::Delete(slot) => {
                let key = self.pop_key();
                let array = self.array(*slot);
                self.arrays[array].remove(&key);
            }
            Instruction::Clear(slot) => {
                let array = self.array(*slot);
                self.arrays[array].clear();
            }
            Instruction::IterStart(slot) => {
                let array = self.array(*slot);
                self.iterators.push(self.arrays[array].keys(self.flavour));
            }
            Instruction::IterNext(end) => match self.iterators.last_mut().and_then(Vec::pop) {
                Some(key) => self.push(Value::StrNum(key)),
                None => self.pc = *end,
            },
            // `IterEnd`
            _ => drop(self.iterators.pop()),
        }
        Ok(())
    }

    /// An unset variable is passed by reference, because the callee may turn it into an array.
    fn pass_variable(&mut self, slot: Slot) {
        let value = match self.load(Target::Variable(slot)) {
            Value::Unset => Value::Reference(slot.stack_index(self.frame_base())),
            other => other,
        };
        self.push(value);
    }

    fn call(&mut self, function: usize, count: usize) -> ExecResult {
        let entry = self.code.functions[function];
        if !self.may_call() {
            return Err(Interrupt::RuntimeError("function call nesting too deep".to_owned()));
        }

        let base = self.stack.len() - count.min(self.stack.len());
        // Parameters without an argument are the function's local variables.
        self.stack.resize(base + entry.parameters, Value::Unset);
        self.frames.push(Frame {
            return_address: self.pc + 1,
            base,
            iterator_count: self.iterators.len(),
            arrays: Vec::new(),
        });
        self.pc = entry.address;
        Ok(())
    }

    fn return_from_call(&mut self) -> ExecResult {
        // References to local variables must not outlive the call.
        let value = self.pop().into_scalar();
        let Some(frame) = self.frames.pop() else {
            return Err(Interrupt::RuntimeError("return outside a function".to_owned()));
        };

        self.stack.truncate(frame.base);
        self.iterators.truncate(frame.iterator_count);
        self.release_arrays(frame.arrays);
        self.push(value);
        self.pc = frame.return_address;
        Ok(())
    }

    /// The end of a rule, of a part of the program, or of all of it.
    fn end_section(
        &mut self,
        instruction: &Instruction,
        host: HostPid,
        kernel: &mut Kernel<'_>,
    ) -> ExecResult {
        match (instruction, self.phase) {
            (_, Phase::Closing) => return self.close_all(host, kernel),
            (Instruction::Exit, phase) => {
                let status = self.pop();
                // A bare `exit` in `END` keeps the status of an earlier one.
                if status != Value::Unset {
                    self.status = i32::try_from(to_integer(status.number())).unwrap_or(0) & 0xff;
                }
                // `exit` runs the `END` rules, unless it comes from one of them.
                match self.code.end.filter(|_| phase != Phase::End) {
                    Some(end) => self.enter_phase(Phase::End, end),
                    None => self.start_closing(),
                }
                return Ok(());
            }
            (_, Phase::End) => {
                self.start_closing();
                return Ok(());
            }
            (Instruction::NextFile, _) => self.skip_file(),
            _ => {}
        }

        // Input is read only if there are main rules or an `END`.
        let rules = self.code.rules;
        if rules.is_some() || self.code.end.is_some() {
            self.phase = Phase::Main;
            if let Some(line) = self.read_input(host, kernel)? {
                self.charge_string(&line)?;
                self.set_record(line)?;
                self.count_record(true);
                let done = self.code.instructions.len() - 1;
                // Without main rules, records are only counted: the last instruction reads the next
                // one.
                self.enter_phase(Phase::Main, rules.unwrap_or(done));
                return Ok(());
            }
        }

        match self.code.end {
            Some(end) => self.enter_phase(Phase::End, end),
            None => self.start_closing(),
        }
        Ok(())
    }

    /// In this phase every resumption closes open streams, until none is left.
    fn start_closing(&mut self) {
        let last = self.code.instructions.len() - 1;
        self.enter_phase(Phase::Closing, last);
    }

    pub(super) fn getline(
        &mut self,
        from: GetlineSource,
        target: Option<Target>,
        host: HostPid,
        kernel: &mut Kernel<'_>,
    ) -> ExecResult {
        let line = match from {
            GetlineSource::Input => self.read_input(host, kernel)?,
            GetlineSource::File | GetlineSource::Command => {
                // The name stays on the stack until the read is done, since a read that blocks is
                // retried.
                let name = self.peek(0).clone();
                let name = self.text(&name);
                let is_command = from == GetlineSource::Command;
                if is_command && !self.streams.is_open(&name) {
                    self.flush_stdout()?;
                }
                let separator = self.record_separator()?;
                let env = Arc::clone(&self.env);
                match self.streams.reader(is_command, &name, &env, host, kernel) {
                    Ok(reader) => reader
                        .read_record(&separator, kernel)?
                        .map(|bytes| String::from_utf8_lossy(&bytes).into_owned().into()),
                    Err(_) => {
                        self.pop();
                        return self.getline_without_record(target, Value::Number(-1.0));
                    }
                }
            }
        };

        if from != GetlineSource::Input {
            self.pop();
        }
        let Some(line) = line else {
            return self.getline_without_record(target, Value::Number(0.0));
        };

        // The main input counts in `NR` and `FNR`, a command only in `NR`, and a file in neither.
        if from != GetlineSource::File {
            self.count_record(from == GetlineSource::Input);
        }

        match target {
            Some(target) => self.store(target, Value::StrNum(line))?,
            None => self.set_record(line)?,
        }
        self.push(Value::Number(1.0));
        Ok(())
    }

    /// Pops the target's field number or key, and pushes the result.
    fn getline_without_record(&mut self, target: Option<Target>, value: Value) -> ExecResult {
        if matches!(target, Some(Target::Field | Target::Element(_))) {
            self.pop();
        }
        self.push(value);
        Ok(())
    }

    pub(super) fn array_len(&self, array: usize) -> usize {
        self.arrays.get(array).map_or(0, Array::len)
    }
}

fn holds(comparison: Operator, order: Option<Ordering>) -> bool {
    // NaN is unordered: of all comparisons only `!=` holds.
    let Some(order) = order else { return comparison == Operator::NotEqual };
    match comparison {
        Operator::Less => order.is_lt(),
        Operator::LessOrEqual => order.is_le(),
        Operator::Equal => order.is_eq(),
        Operator::NotEqual => order.is_ne(),
        Operator::Greater => order.is_gt(),
        _ => order.is_ge(),
    }
}
