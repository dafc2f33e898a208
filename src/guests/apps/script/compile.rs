//! Turns the statements of a short script into instructions. `None` always means that something is
//! not modelled.

use std::collections::VecDeque;

use podlab_machine::image::spec::BuiltinKind::{self, Node, Python, Ruby};

use super::expression::Expression;
use super::lexer::Tokens;

/// Bounds the depth of blocks; podlab's own limit.
const LINES_MAX: usize = 200;

#[derive(Clone, Debug)]
pub(super) enum Instruction {
    Print(Vec<Expression>),
    /// The amount and its unit.
    Sleep(Expression, &'static str),
    Exit(Expression),
    Assign(String, Expression),
    JumpUnless(Expression, usize),
    Jump(usize),
}

struct Compiler<'a> {
    language: BuiltinKind,
    lines: VecDeque<Line<'a>>,
    code: Vec<Instruction>,
    timer: Option<Timer>,
}

struct Line<'a> {
    indent: usize,
    tokens: Tokens<'a>,
}

/// Node's one timer, which runs after the rest of the script.
struct Timer {
    /// The delay, and then the callback.
    code: Vec<Instruction>,
    repeats: bool,
}

pub(super) fn compile(source: &str, language: BuiltinKind) -> Option<Vec<Instruction>> {
    if source.lines().count() > LINES_MAX {
        return None;
    }

    let mut lines = VecDeque::new();
    for line in source.lines() {
        let tokens = Tokens::new(line)?;
        if tokens.peek().is_some() {
            lines.push_back(Line { indent: line.len() - line.trim_start().len(), tokens });
        }
    }

    let mut compiler = Compiler { language, lines, code: Vec::new(), timer: None };
    compiler.block(0)?;

    if let Some(timer) = compiler.timer {
        let start = compiler.code.len();
        compiler.code.extend(timer.code);
        if timer.repeats {
            compiler.code.push(Instruction::Jump(start));
        }
    }
    Some(compiler.code)
}

impl Compiler<'_> {
    /// Compiles lines until one is indented by less than `least_indent`.
    fn block(&mut self, least_indent: usize) -> Option<()> {
        while self.lines.front().is_some_and(|line| line.indent >= least_indent) {
            let Line { indent, mut tokens } = self.lines.pop_front()?;
            if tokens.eat("if") {
                self.conditional(indent, &mut tokens)?;
            } else if tokens.eat("while") {
                self.repeat(Expression::parse(&mut tokens)?, None, indent, &mut tokens)?;
            } else if tokens.eat("for") {
                self.range(indent, &mut tokens)?;
            } else {
                self.statements(&mut tokens).filter(|()| tokens.peek().is_none())?;
            }
        }
        Some(())
    }

    /// What follows a colon, on the same line or indented.
    fn suite(&mut self, indent: usize, tokens: &mut Tokens<'_>) -> Option<()> {
        tokens.expect(&[":"])?;
        self.statements(tokens).filter(|()| tokens.peek().is_none())?;
        self.block(indent + 1)
    }

    /// The place of a jump whose target is not known yet.
    fn reserve(&mut self) -> usize {
        self.code.push(Instruction::Jump(0));
        self.code.len() - 1
    }

    fn conditional(&mut self, indent: usize, tokens: &mut Tokens<'_>) -> Option<()> {
        let condition = Expression::parse(tokens)?;
        let test = self.reserve();
        self.suite(indent, tokens)?;
        // A branch that has run jumps over the `elif` and `else` after it.
        let skip = self.reserve();
        self.code[test] = Instruction::JumpUnless(condition, self.code.len());

        let has_else = self.lines.front().is_some_and(|line| {
            line.indent == indent && matches!(line.tokens.peek(), Some("elif" | "else"))
        });
        if has_else {
            let mut next = self.lines.pop_front()?.tokens;
            if next.take()? == "elif" {
                self.conditional(indent, &mut next)?;
            } else {
                self.suite(indent, &mut next)?;
            }
        }
        self.code[skip] = Instruction::Jump(self.code.len());
        Some(())
    }

    /// `for name in range(…)`, without a step.
    fn range(&mut self, indent: usize, tokens: &mut Tokens<'_>) -> Option<()> {
        let name = tokens.take()?;
        tokens.expect(&["in", "range"])?;
        let mut bounds = Expression::parse_arguments(tokens).filter(|bounds| bounds.len() <= 2)?;

        // No variable of a script has a space in its name.
        let [counter, end] = ["counter", "end"].map(|role| format!("{role} {}", self.code.len()));
        self.code.push(Instruction::Assign(end.clone(), bounds.pop()?));
        let start = bounds.pop().unwrap_or(Expression::number(0));
        self.code.push(Instruction::Assign(counter.clone(), start));

        // The counter is hidden, so that assigning to the loop's variable does not change the loop.
        let current = Expression::Variable(counter.clone());
        let advance = [
            Instruction::Assign(name.into(), current.clone()),
            increase(&counter, Expression::number(1)),
        ];
        let condition = Expression::binary(current, "<", Expression::Variable(end));
        self.repeat(condition, advance, indent, tokens)
    }

    /// A loop; `advance` runs before its body.
    fn repeat(
        &mut self,
        condition: Expression,
        advance: impl IntoIterator<Item = Instruction>,
        indent: usize,
        tokens: &mut Tokens<'_>,
    ) -> Option<()> {
        let test = self.reserve();
        self.code.extend(advance);
        self.suite(indent, tokens)?;
        self.code.push(Instruction::Jump(test));
        self.code[test] = Instruction::JumpUnless(condition, self.code.len());
        Some(())
    }

    fn statements(&mut self, tokens: &mut Tokens<'_>) -> Option<()> {
        while !matches!(tokens.peek(), None | Some("}")) {
            self.statement(tokens)?;
            if !tokens.eat(";") {
                break;
            }
        }
        Some(())
    }

    fn statement(&mut self, tokens: &mut Tokens<'_>) -> Option<()> {
        let instruction = match (self.language, tokens.take()?) {
            (Python, "pass") => return Some(()),
            (Python, "import") => {
                return Expression::parse_arguments(tokens)?
                    .iter()
                    .all(is_known_module)
                    .then_some(());
            }
            (Node, "const" | "let" | "var") => return self.statement(tokens),
            (Node, name @ ("setTimeout" | "setInterval")) => {
                return self.set_timer(name == "setInterval", tokens);
            }
            (Python, "print") | (Node, "console.log") | (Ruby, "puts") => {
                Instruction::Print(Expression::parse_arguments(tokens)?)
            }
            (Python, "time.sleep") | (Ruby, "sleep") => {
                Instruction::Sleep(Expression::parse_arguments(tokens)?.pop()?, "s")
            }
            (Python, "sys.exit" | "exit" | "os._exit")
            | (Node, "process.exit")
            | (Ruby, "exit") => Instruction::Exit(
                Expression::parse_arguments(tokens)?.pop().unwrap_or(Expression::number(0)),
            ),
            // A dotted name that is not listed above belongs to a library that is not modelled.
            (_, name) if name.contains('.') => return None,
            (_, name) if tokens.eat("=") => {
                Instruction::Assign(name.into(), Expression::parse(tokens)?)
            }
            (_, name) if tokens.eat("+=") => increase(name, Expression::parse(tokens)?),
            _ => return None,
        };

        self.code.push(instruction);
        Some(())
    }

    /// `setTimeout(() => …, delay)` or `setInterval`. A second timer is not modelled.
    fn set_timer(&mut self, repeats: bool, tokens: &mut Tokens<'_>) -> Option<()> {
        tokens.expect(&["(", "(", ")", "=>"])?;
        let start = self.reserve();
        if tokens.eat("{") {
            self.statements(tokens)?;
            tokens.expect(&["}"])?;
        } else {
            self.statement(tokens)?;
        }

        // The delay is written after the callback, but runs before it.
        tokens.expect(&[","])?;
        self.code[start] = Instruction::Sleep(Expression::parse(tokens)?, "ms");
        tokens.expect(&[")"])?;

        let timer = Timer { code: self.code.split_off(start), repeats };
        self.timer.replace(timer).is_none().then_some(())
    }
}

fn is_known_module(module: &Expression) -> bool {
    matches!(module, Expression::Variable(name) if ["os", "sys", "time"].contains(&name.as_str()))
}

fn increase(name: &str, amount: Expression) -> Instruction {
    Instruction::Assign(
        name.into(),
        Expression::binary(Expression::Variable(name.into()), "+", amount),
    )
}
