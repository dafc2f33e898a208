//! Compiles awk rules and statements to bytecode.

use super::ast::{Expression, Lvalue, Pattern, Program, Source, Statement};
use super::bytecode::{
    Code, FunctionEntry, GetlineSource, Instruction, SPECIAL_VARIABLES, Slot, Target,
};
use super::value::Value;

/// The unpatched `break` and `continue` jumps of a loop being compiled.
#[derive(Default)]
struct Loop {
    breaks: Vec<usize>,
    continues: Vec<usize>,
}

pub(super) struct Compiler {
    pub(super) code: Code,
    function_names: Vec<String>,
    locals: Vec<String>,
    loops: Vec<Loop>,
    pub(super) undefined_function: Option<String>,
}

/// # Errors
/// The name of an undefined function.
pub(super) fn compile(program: &Program) -> Result<Code, String> {
    let mut compiler = Compiler {
        code: Code { globals: SPECIAL_VARIABLES.map(str::to_owned).to_vec(), ..Code::default() },
        function_names: program.functions.iter().map(|function| function.name.clone()).collect(),
        locals: Vec::new(),
        loops: Vec::new(),
        undefined_function: None,
    };

    compiler.rules(program, |pattern| matches!(pattern, Pattern::Begin));
    compiler.emit(Instruction::Done);

    if program.rules.iter().any(|(pattern, _)| is_rule(pattern)) {
        compiler.code.rules = Some(compiler.next_address());
        compiler.rules(program, is_rule);
        compiler.emit(Instruction::Next);
    }

    if program.rules.iter().any(|(pattern, _)| matches!(pattern, Pattern::End)) {
        compiler.code.end = Some(compiler.next_address());
        compiler.rules(program, |pattern| matches!(pattern, Pattern::End));
        compiler.emit(Instruction::Done);
    }

    for function in &program.functions {
        let entry = FunctionEntry {
            address: compiler.next_address(),
            parameters: function.parameters.len(),
        };
        compiler.code.functions.push(entry);
        compiler.locals.clone_from(&function.parameters);
        compiler.block(&function.body);
        // A function that runs off its end returns an unset value.
        compiler.emit(Instruction::Push(Value::Unset));
        compiler.emit(Instruction::Return);
        compiler.locals.clear();
    }

    // The interpreter jumps to this last instruction when it has no code to run.
    compiler.emit(Instruction::Done);
    compiler.undefined_function.map_or(Ok(compiler.code), Err)
}

fn is_rule(pattern: &Pattern) -> bool {
    !matches!(pattern, Pattern::Begin | Pattern::End)
}

impl Compiler {
    fn next_address(&self) -> usize {
        self.code.instructions.len()
    }

    pub(super) fn emit(&mut self, instruction: Instruction) -> usize {
        self.code.instructions.push(instruction);
        self.next_address() - 1
    }

    /// Points an earlier jump at the next instruction.
    pub(super) fn patch_to_here(&mut self, jump: usize) {
        let here = self.next_address();
        self.patch_jump(jump, here);
    }

    fn patch_jump(&mut self, jump: usize, to: usize) {
        if let Instruction::Jump(at)
        | Instruction::JumpIf(at)
        | Instruction::JumpUnless(at)
        | Instruction::IterNext(at) = &mut self.code.instructions[jump]
        {
            *at = to;
        }
    }

    pub(super) fn slot(&mut self, name: &str) -> Slot {
        if let Some(index) = self.locals.iter().position(|local| local == name) {
            return Slot::Local(index);
        }
        let known = self.code.globals.iter().position(|global| global == name);
        Slot::Global(known.unwrap_or_else(|| {
            self.code.globals.push(name.to_owned());
            self.code.globals.len() - 1
        }))
    }

    pub(super) fn function_index(&mut self, name: &str) -> usize {
        self.function_names.iter().position(|known| known == name).unwrap_or_else(|| {
            self.undefined_function.get_or_insert_with(|| name.to_owned());
            0
        })
    }

    fn rules(&mut self, program: &Program, applies: impl Fn(&Pattern) -> bool) {
        for (pattern, body) in program.rules.iter().filter(|(pattern, _)| applies(pattern)) {
            let skip = match pattern {
                Pattern::Begin | Pattern::End | Pattern::Always => None,
                Pattern::When(condition) => {
                    self.expression(condition);
                    Some(self.emit(Instruction::JumpUnless(0)))
                }
                Pattern::Range(first, last) => Some(self.range(first, last)),
            };

            match body {
                Some(body) => self.block(body),
                None => {
                    self.emit(Instruction::Print { count: 0, is_formatted: false, to: None });
                }
            }

            if let Some(skip) = skip {
                self.patch_to_here(skip);
            }
        }
    }

    /// Returns the jump over the body.
    fn range(&mut self, first: &Expression, last: &Expression) -> usize {
        let number = self.code.range_count;
        self.code.range_count += 1;

        // The last pattern is also tested on the record that matched the first, so a range can be
        // one record long.
        self.emit(Instruction::IsInRange(number));
        let inside = self.emit(Instruction::JumpIf(0));
        self.expression(first);
        let skip = self.emit(Instruction::JumpUnless(0));
        self.emit(Instruction::SetInRange(number, true));

        self.patch_to_here(inside);
        self.expression(last);
        let continue_at = self.emit(Instruction::JumpUnless(0));
        self.emit(Instruction::SetInRange(number, false));
        self.patch_to_here(continue_at);
        skip
    }

    fn block(&mut self, body: &[Statement]) {
        for statement in body {
            self.statement(statement);
        }
    }

    fn statement(&mut self, statement: &Statement) {
        match statement {
            Statement::Expression(expression) => {
                self.expression(expression);
                self.emit(Instruction::Pop);
            }
            Statement::Block(body) => self.block(body),
            Statement::Print { values, is_formatted, to } => {
                for value in values {
                    self.expression(value);
                }
                if let Some((_, name)) = to {
                    self.expression(name);
                }
                let to = to.as_ref().map(|(direction, _)| *direction);
                self.emit(Instruction::Print {
                    count: values.len(),
                    is_formatted: *is_formatted,
                    to,
                });
            }
            Statement::If(condition, yes, no) => {
                self.expression(condition);
                let skip = self.emit(Instruction::JumpUnless(0));
                self.statement(yes);
                if let Some(no) = no {
                    let end = self.emit(Instruction::Jump(0));
                    self.patch_to_here(skip);
                    self.statement(no);
                    self.patch_to_here(end);
                } else {
                    self.patch_to_here(skip);
                }
            }
            Statement::While(..)
            | Statement::Do(..)
            | Statement::For { .. }
            | Statement::ForIn(..) => self.compile_loop(statement),
            Statement::Delete(array, None) => {
                let array = self.slot(array);
                self.emit(Instruction::Clear(array));
            }
            Statement::Delete(array, Some(place)) => {
                self.key(place);
                let array = self.slot(array);
                self.emit(Instruction::Delete(array));
            }
            Statement::Next => drop(self.emit(Instruction::Next)),
            Statement::NextFile => drop(self.emit(Instruction::NextFile)),
            Statement::Exit(value) => {
                self.value_or_unset(value.as_ref());
                self.emit(Instruction::Exit);
            }
            Statement::Return(value) => {
                self.value_or_unset(value.as_ref());
                self.emit(Instruction::Return);
            }
            Statement::Break | Statement::Continue => {
                let jump = self.emit(Instruction::Jump(0));
                if let Some(innermost) = self.loops.last_mut() {
                    let is_break = matches!(statement, Statement::Break);
                    if is_break { &mut innermost.breaks } else { &mut innermost.continues }
                        .push(jump);
                }
            }
        }
    }

    fn value_or_unset(&mut self, value: Option<&Expression>) {
        match value {
            Some(value) => self.expression(value),
            None => drop(self.emit(Instruction::Push(Value::Unset))),
        }
    }

    fn compile_loop(&mut self, statement: &Statement) {
        self.loops.push(Loop::default());
        match statement {
            Statement::While(condition, body) => {
                self.compile_for(None, Some(condition), None, body)
            }
            Statement::For { init: first, condition, step, body } => {
                self.compile_for(first.as_deref(), condition.as_ref(), step.as_deref(), body);
            }
            Statement::Do(body, condition) => {
                let top = self.next_address();
                self.statement(body);
                let continue_at = self.next_address();
                self.expression(condition);
                self.emit(Instruction::JumpIf(top));
                self.end_loop(continue_at);
            }
            Statement::ForIn(place, array, body) => {
                let array = self.slot(array);
                self.emit(Instruction::IterStart(array));
                let top = self.emit(Instruction::IterNext(0));
                self.store(place);
                self.emit(Instruction::Pop);
                self.statement(body);
                self.emit(Instruction::Jump(top));
                // `break` lands before `IterEnd`, so that it drops the iterator too.
                self.end_loop(top);
                self.patch_to_here(top);
                self.emit(Instruction::IterEnd);
            }
            _ => {}
        }
    }

    fn compile_for(
        &mut self,
        first: Option<&Statement>,
        condition: Option<&Expression>,
        step: Option<&Statement>,
        body: &Statement,
    ) {
        if let Some(first) = first {
            self.statement(first);
        }

        let top = self.next_address();
        let end = condition.map(|condition| {
            self.expression(condition);
            self.emit(Instruction::JumpUnless(0))
        });

        self.statement(body);
        let continue_at = self.next_address();
        if let Some(step) = step {
            self.statement(step);
        }

        self.emit(Instruction::Jump(top));
        self.end_loop(continue_at);
        if let Some(end) = end {
            self.patch_to_here(end);
        }
    }

    fn end_loop(&mut self, continue_at: usize) {
        let Some(Loop { breaks, continues }) = self.loops.pop() else { return };
        for jump in breaks {
            self.patch_to_here(jump);
        }
        for jump in continues {
            self.patch_jump(jump, continue_at);
        }
    }

    pub(super) fn key(&mut self, place: &[Expression]) {
        for part in place {
            self.expression(part);
        }
        self.emit(Instruction::JoinSubscripts(place.len()));
    }

    /// Emits the code that pushes the field number or array key of an lvalue.
    pub(super) fn target(&mut self, place: &Lvalue) -> Target {
        match place {
            Lvalue::Name(name) => Target::Variable(self.slot(name)),
            Lvalue::Field(index) => {
                self.expression(index);
                Target::Field
            }
            Lvalue::Element(array, key) => {
                self.key(key);
                Target::Element(self.slot(array))
            }
        }
    }

    /// Stores the top of the stack in a plain variable.
    fn store(&mut self, place: &Lvalue) {
        let target = self.target(place);
        self.emit(Instruction::Store(target));
    }

    pub(super) fn getline(&mut self, source: &Source, place: Option<&Lvalue>) {
        let target = place.map(|place| self.target(place));
        let from = match source {
            Source::Input => GetlineSource::Input,
            Source::File(name) => {
                self.expression(name);
                GetlineSource::File
            }
            Source::Command(name) => {
                self.expression(name);
                GetlineSource::Command
            }
        };
        self.emit(Instruction::Getline { from, target });
    }
}
