//! Compiles awk expressions to bytecode.

use super::ast::{Expression, Lvalue, Operator};
use super::bytecode::{Instruction, Slot, Target};
use super::compile::Compiler;
use super::value::Value;

impl Compiler {
    /// Emits code that leaves the value of the expression on the stack.
    pub(super) fn expression(&mut self, expression: &Expression) {
        match expression {
            Expression::Number(number) => {
                self.emit(Instruction::Push(Value::Number(*number)));
            }
            Expression::Text(text) => {
                self.emit(Instruction::Push(Value::from_text(text.as_str())));
            }
            Expression::Regex(_) => {
                // A bare regex means `$0 ~ /…/`.
                self.emit(Instruction::Push(Value::Number(0.0)));
                self.emit(Instruction::Load(Target::Field));
                self.pattern(expression);
                self.emit(Instruction::Match { is_negated: false });
            }
            Expression::Lvalue(place) => {
                let target = self.target(place);
                self.emit(Instruction::Load(target));
            }
            Expression::Assign(place, operator, value) => self.assign(place, *operator, value),
            Expression::Increment { place, by, is_prefix } => {
                let target = self.target(place);
                self.emit(Instruction::Increment { target, by: *by, is_prefix: *is_prefix });
            }
            Expression::Minus(value) => self.unary(value, Instruction::Minus),
            Expression::Plus(value) => self.unary(value, Instruction::Plus),
            Expression::Not(value) => self.unary(value, Instruction::Not),
            Expression::Binary(operator, left, right) => {
                self.expression(left);
                self.expression(right);
                self.emit(Instruction::Binary(*operator));
            }
            Expression::And(left, right) => {
                self.short_circuit(left, right, Instruction::JumpUnless(0))
            }
            Expression::Or(left, right) => self.short_circuit(left, right, Instruction::JumpIf(0)),
            Expression::Conditional(condition, yes, no) => {
                self.expression(condition);
                let skip = self.emit(Instruction::JumpUnless(0));
                self.expression(yes);
                let end = self.emit(Instruction::Jump(0));
                self.patch_to_here(skip);
                self.expression(no);
                self.patch_to_here(end);
            }
            Expression::Match { is_negated, text, pattern } => {
                self.expression(text);
                self.pattern(pattern);
                self.emit(Instruction::Match { is_negated: *is_negated });
            }
            Expression::In(keys, array) => {
                self.key(keys);
                let array = self.slot(array);
                self.emit(Instruction::In(array));
            }
            Expression::Call(name, arguments) => self.call(name, arguments),
            Expression::Builtin(function, arguments) => self.builtin(function, arguments),
            Expression::Getline(source, place) => self.getline(source, place.as_ref()),
            Expression::Group(values) => {
                for value in values {
                    self.expression(value);
                }
                self.emit(Instruction::JoinSubscripts(values.len()));
            }
        }
    }

    fn unary(&mut self, value: &Expression, instruction: Instruction) {
        self.expression(value);
        self.emit(instruction);
    }

    /// `&&` and `||`.
    fn short_circuit(&mut self, left: &Expression, right: &Expression, jump: Instruction) {
        self.expression(left);
        self.emit(Instruction::ToBool);
        self.emit(Instruction::Duplicate);
        let decided = self.emit(jump);
        self.emit(Instruction::Pop);
        self.expression(right);
        self.emit(Instruction::ToBool);
        self.patch_to_here(decided);
    }

    /// Pushes the source text of a regex, from a `/…/` literal or a string expression.
    fn pattern(&mut self, pattern: &Expression) {
        match pattern {
            Expression::Regex(text) => {
                self.emit(Instruction::Push(Value::from_text(text.as_str())));
            }
            other => self.expression(other),
        }
    }

    fn assign(&mut self, place: &Lvalue, operator: Option<Operator>, value: &Expression) {
        let target = self.target(place);
        if let Some(operator) = operator {
            // `Load` and `Store` each pop the field number or key, which must be evaluated only
            // once.
            if !matches!(target, Target::Variable(_)) {
                self.emit(Instruction::Duplicate);
            }
            self.emit(Instruction::Load(target));
            self.expression(value);
            self.emit(Instruction::Binary(operator));
        } else {
            self.expression(value);
        }

        self.emit(Instruction::Store(target));
    }

    fn call(&mut self, name: &str, arguments: &[Expression]) {
        let function = self.function_index(name);
        for argument in arguments {
            match argument {
                // A bare name may be an array, which is passed by reference.
                Expression::Lvalue(Lvalue::Name(name)) => {
                    let slot = self.slot(name);
                    self.emit(Instruction::PassVariable(slot));
                }
                other => self.expression(other),
            }
        }
        self.emit(Instruction::Call { function, count: arguments.len() });
    }

    fn builtin(&mut self, function: &'static str, arguments: &[Expression]) {
        match (function, arguments) {
            ("split", [text, Expression::Lvalue(Lvalue::Name(array)), rest @ ..]) => {
                self.expression(text);
                match rest.first() {
                    // `/ /` matches one space, not any run of whitespace.
                    Some(Expression::Regex(text)) if text == " " => {
                        self.emit(Instruction::Push(Value::from_text("[ ]")));
                    }
                    Some(separator) => self.pattern(separator),
                    None => {}
                }
                let array = self.slot(array);
                self.emit(Instruction::Split { array, has_separator: !rest.is_empty() });
            }
            ("sub" | "gsub", [pattern, replacement, rest @ ..]) => {
                self.pattern(pattern);
                self.expression(replacement);
                let target = match rest.first() {
                    Some(Expression::Lvalue(place)) => self.target(place),
                    Some(other) => {
                        // An argument that is not an lvalue is modified in a scratch variable.
                        self.expression(other);
                        // No program can name it.
                        let slot = self.slot(" ");
                        self.emit(Instruction::Store(Target::Variable(slot)));
                        self.emit(Instruction::Pop);
                        Target::Variable(slot)
                    }
                    None => {
                        self.emit(Instruction::Push(Value::Number(0.0)));
                        Target::Field
                    }
                };
                self.emit(Instruction::Substitute { is_global: function == "gsub", target });
            }
            ("split" | "sub" | "gsub", _) => {
                // With wrong arguments, these are reported like a function that does not exist.
                self.undefined_function.get_or_insert_with(|| function.to_owned());
            }
            _ => {
                for (index, argument) in arguments.iter().enumerate() {
                    if matches!((function, index), ("match", 1) | ("gensub", 0)) {
                        self.pattern(argument)
                    } else {
                        self.expression(argument)
                    }
                }
                self.emit(Instruction::Builtin { function, count: arguments.len() });
            }
        }
    }
}

impl Slot {
    /// `base` is the base of the current call frame.
    pub(super) fn stack_index(self, base: usize) -> usize {
        match self {
            Self::Global(index) => index,
            Self::Local(index) => base + index,
        }
    }
}
