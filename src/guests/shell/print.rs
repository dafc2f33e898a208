//! Turns commands back into text, laid out as bash does for `jobs`, `type` and `export -f`.
//!
//! The tree does not keep quotes, so those of a command with redirections may differ from what was
//! typed. The meaning is the same.

use crate::ast::*;

const INDENT: &str = "    ";

pub(crate) fn list(items: &List) -> String {
    printed(|printer| printer.list(items))
}

pub(crate) fn chain(chain: &AndOrList) -> String {
    printed(|printer| printer.chain(chain))
}

pub(crate) fn command(command: &Command) -> String {
    printed(|printer| printer.command(command))
}

pub(crate) fn simple(simple: &Simple) -> String {
    printed(|printer| printer.simple(simple))
}

/// The definition of a function, from its name on.
pub(crate) fn function(function: &Function) -> String {
    printed(|printer| printer.function(function))
}

fn printed(print: impl FnOnce(&mut Printer)) -> String {
    let mut printer = Printer::default();
    print(&mut printer);
    printer.finish()
}

#[derive(Default)]
struct Printer {
    out: String,
    depth: usize,
    /// In a function each command has a line.
    is_in_function: bool,
    /// The here-documents that follow this line.
    documents: String,
}

impl Printer {
    fn put(&mut self, text: &str) {
        self.out += text;
    }

    fn finish(mut self) -> String {
        if !self.documents.is_empty() {
            self.new_line();
        }
        self.out
    }

    fn new_line(&mut self) {
        self.out.push('\n');
        self.out += &std::mem::take(&mut self.documents);
        self.out += &INDENT.repeat(self.depth);
    }

    fn list(&mut self, items: &List) {
        for (index, item) in items.iter().enumerate() {
            self.chain(&item.chain);
            self.put(if item.is_background { " &" } else { "" });
            if index + 1 == items.len() {
                break;
            }

            self.put(if item.is_background { "" } else { ";" });
            if self.is_in_function && !item.is_background { self.new_line() } else { self.put(" ") }
        }
    }

    /// A list that a keyword follows.
    fn ended_list(&mut self, items: &List) {
        self.list(items);
        self.put(if items.last().is_some_and(|item| item.is_background) { "" } else { ";" });
    }

    /// An indented list on lines of its own.
    fn block(&mut self, items: &List, is_ended: bool) {
        self.depth += 1;
        self.new_line();
        if is_ended {
            self.ended_list(items)
        } else {
            self.list(items)
        }
        self.depth -= 1;
        self.new_line();
    }

    fn chain(&mut self, chain: &AndOrList) {
        self.pipeline(&chain.first);
        for (connector, pipeline) in &chain.rest {
            self.put(if *connector == Connector::And { " && " } else { " || " });
            self.pipeline(pipeline);
        }
    }

    fn pipeline(&mut self, pipeline: &Pipeline) {
        self.put(if pipeline.is_negated { "! " } else { "" });
        for (index, command) in pipeline.commands.iter().enumerate() {
            self.put(if index > 0 { " | " } else { "" });
            self.command(command);
        }
    }

    fn command(&mut self, command: &Command) {
        match command {
            Command::Simple(simple) => self.simple(simple),
            Command::Compound(node, redirects) => {
                self.compound(node);
                self.redirects(redirects);
            }
            Command::Function(function) => self.function(function),
        }
    }

    fn function(&mut self, function: &Function) {
        let was_in_function = std::mem::replace(&mut self.is_in_function, true);
        self.put(&format!("{} () ", function.name));
        self.new_line();
        self.compound(&function.body);
        self.redirects(&function.redirects);
        self.is_in_function = was_in_function;
    }

    fn simple(&mut self, simple: &Simple) {
        if simple.redirects.is_empty() {
            return self.put(&simple.text);
        }

        let mut texts: Vec<String> = simple.assignments.iter().map(assignment).collect();
        for own in &simple.words {
            // A declaration has only the name of an array among its words.
            let list =
                simple.lists.iter().find(|it| own.parts == [Part::Quoted(it.name.to_string())]);
            texts.push(list.map_or_else(|| word(own), assignment));
        }
        self.put(&texts.join(" "));
        self.redirects(&simple.redirects);
    }

    fn redirects(&mut self, redirects: &[Redirect]) {
        for Redirect { descriptor, action } in redirects {
            let number = descriptor.map(|number| number.to_string()).unwrap_or_default();
            let text = match action {
                RedirectAction::Read(file) => format!("< {}", word(file)),
                RedirectAction::Write(file) => format!("> {}", word(file)),
                RedirectAction::Clobber(file) => format!(">| {}", word(file)),
                RedirectAction::Append(file) => format!(">> {}", word(file)),
                RedirectAction::ReadWrite(file) => format!("<> {}", word(file)),
                RedirectAction::Both(file, false) => format!("&> {}", word(file)),
                RedirectAction::Both(file, true) => format!("&>> {}", word(file)),
                RedirectAction::Duplicate { is_input, target } => {
                    let (default, sign) = if *is_input { ("0", '<') } else { ("1", '>') };
                    format!(
                        "{}{sign}&{}",
                        if number.is_empty() { default } else { "" },
                        word(target)
                    )
                }
                RedirectAction::HereString(text) => {
                    // The parser has added the newline.
                    let parts = text.parts.split_last().map_or(&[][..], |(_, parts)| parts);
                    format!("<<< {}", unquoted(parts))
                }
                RedirectAction::HereDocument(document) => {
                    self.document(document.get().map_or(&[][..], |body| &body.parts))
                }
            };
            self.put(&format!(" {number}{text}"));
        }
    }

    /// Notes a here-document, and returns the redirection that announces it.
    fn document(&mut self, parts: &[Part]) -> String {
        let body = quoted(parts, "$`\\");
        let longest = body.lines().filter(|line| line.starts_with("EOF")).map(str::len).max();
        let delimiter =
            format!("EOF{}", "_".repeat(longest.map_or(0, |length| length + 1 - "EOF".len())));
        self.documents += &format!("{body}{delimiter}\n");
        format!("<<{delimiter}")
    }

    fn compound(&mut self, node: &Compound) {
        // The parser makes a group of `for ((…))`: the first expression, and the loop.
        if let Compound::Group(items) = node
            && let [first, last] = &items[..]
            && let [Command::Compound(inner, _)] = &last.chain.first.commands[..]
            && let Compound::Loop { condition, body, step: Some(step), .. } = &**inner
        {
            let first: List = [first.clone()].into();
            let [first, condition, step] = [&first, condition, step].map(expression);
            self.put(&format!("for (({first}; {condition}; {step}))"));
            return self.body(body);
        }

        match node {
            Compound::Group(items) if self.is_in_function => {
                self.put("{ ");
                self.block(items, false);
                self.put("}");
            }
            Compound::Group(items) => {
                self.put("{ ");
                self.ended_list(items);
                self.put(" }");
            }
            Compound::Subshell(items) => {
                self.put("( ");
                self.list(items);
                self.put(" )");
            }
            Compound::Timed { items, is_portable } => {
                self.put(if *is_portable { "time -p " } else { "time " });
                self.list(items);
            }
            Compound::If(arms, otherwise) => self.if_clause(arms, otherwise.as_ref()),
            Compound::Loop { is_until, condition, body, .. } => {
                self.put(if *is_until { "until " } else { "while " });
                self.ended_list(condition);
                self.put(" do");
                self.block(body, true);
                self.put("done");
            }
            Compound::For { name, words, body, .. }
            | Compound::Select { name, words, body, .. } => {
                let keyword = if matches!(node, Compound::For { .. }) { "for" } else { "select" };
                let values = words.as_deref().map_or("\"$@\"".to_owned(), |it| joined(it, " "));
                self.put(&format!("{keyword} {name} in {values};"));
                self.body(body);
            }
            Compound::Case { word, branches } => self.case_clause(word, branches),
            Compound::Arithmetic(inner) => self.put(&format!("(({}))", quoted(&inner.parts, ""))),
            Compound::Test(inner) => self.put(&format!("[[ {} ]]", test(inner))),
        }
    }

    fn body(&mut self, body: &List) {
        self.new_line();
        self.put("do");
        self.block(body, true);
        self.put("done");
    }

    fn if_clause(&mut self, arms: &[(List, List)], otherwise: Option<&List>) {
        for (index, (condition, body)) in arms.iter().enumerate() {
            self.put(if index == 0 { "if " } else { "elif " });
            self.ended_list(condition);
            self.put(" then");
            self.block(body, true);
        }
        if let Some(body) = otherwise {
            self.put("else");
            self.block(body, true);
        }
        self.put("fi");
    }

    fn case_clause(&mut self, subject: &Word, branches: &[CaseBranch]) {
        self.put(&format!("case {} in ", word(subject)));
        self.depth += 1;
        for branch in branches {
            self.new_line();
            self.put(&(joined(&branch.patterns, " | ") + ")"));
            match &branch.body {
                Some(body) => self.block(body, false),
                None => self.new_line(),
            }
            self.put(match branch.next {
                CaseTerminator::End => ";;",
                CaseTerminator::FallThrough => ";&",
                CaseTerminator::ContinueMatching => ";;&",
            });
        }

        self.depth -= 1;
        self.new_line();
        self.put("esac");
    }
}

/// A part of the head of `for ((…))`, of which the parser has made a command.
fn expression(items: &List) -> String {
    let text = list(items);
    let inner = text.strip_circumfix("((", "))");
    inner.expect("it is an arithmetic command").trim().to_owned()
}

fn test(node: &Test) -> String {
    match node {
        Test::Any(tests) => tests.iter().map(test).collect::<Vec<_>>().join(" || "),
        Test::All(tests) => tests.iter().map(test_operand).collect::<Vec<_>>().join(" && "),
        Test::Not(inner) => format!("! {}", test_operand(inner)),
        Test::Unary(operator, operand) => format!("{operator} {}", word(operand)),
        Test::Binary(operator, left, right) => format!("{} {operator} {}", word(left), word(right)),
    }
}

fn test_operand(node: &Test) -> String {
    if matches!(node, Test::Any(_)) { format!("( {} )", test(node)) } else { test(node) }
}

fn assignment(assignment: &Assignment) -> String {
    let value = match &assignment.value {
        AssignedValue::Text(text) => word(text),
        AssignedValue::List(elements) => {
            let texts = elements.iter().map(|(at, value)| match at {
                Some(at) => format!("{}={}", subscript(at), word(value)),
                None => word(value),
            });
            format!("({})", texts.collect::<Vec<_>>().join(" "))
        }
    };

    let at = assignment.subscript.as_ref().map(subscript).unwrap_or_default();
    format!("{}{at}{}={value}", assignment.name, if assignment.is_append { "+" } else { "" })
}

fn subscript(at: &Word) -> String {
    format!("[{}]", quoted(&at.parts, ""))
}

fn joined(words: &[Word], separator: &str) -> String {
    words.iter().map(word).collect::<Vec<_>>().join(separator)
}

fn word(word: &Word) -> String {
    match word.parts.as_slice() {
        [Part::Quoted(name), value @ ..] if word.is_assignment => name.clone() + &unquoted(value),
        parts => unquoted(parts),
    }
}

fn is_quoted(part: &Part) -> bool {
    matches!(
        part,
        Part::Quoted(_)
            | Part::Parameter(_, Quotes::Inside)
            | Part::Substitution(_, Quotes::Inside)
            | Part::Arithmetic(_, Quotes::Inside)
    )
}

/// Parts where no quotes are open.
fn unquoted(parts: &[Part]) -> String {
    let runs = parts.chunk_by(|one, other| is_quoted(one) == is_quoted(other));
    runs.map(|run| match run {
        [Part::Quoted(text)] if !text.contains('\'') => format!("'{text}'"),
        _ if is_quoted(&run[0]) => format!("\"{}\"", quoted(run, "$`\\\"")),
        _ => quoted(run, ""),
    })
    .collect()
}

/// Parts where quotes are open, and the `special` characters need a backslash.
fn quoted(parts: &[Part], special: &str) -> String {
    let mut out = String::new();
    for (index, part) in parts.iter().enumerate() {
        match part {
            Part::Text(text) | Part::Bad(text) => out += text,
            Part::Quoted(text) => {
                for c in text.chars() {
                    out.extend(special.contains(c).then_some('\\').into_iter().chain([c]));
                }
            }
            Part::Tilde(user) => out += &format!("~{user}"),
            Part::Parameter(own, quotes) => out += &parameter(own, *quotes, parts.get(index + 1)),
            Part::Substitution(items, _) => out += &format!("$({})", inner_list(items)),
            Part::Arithmetic(inner, _) => out += &format!("$(({}))", quoted(&inner.parts, "")),
            Part::Process(items, true) => out += &format!("<({})", inner_list(items)),
            Part::Process(items, false) => out += &format!(">({})", inner_list(items)),
        }
    }
    out
}

/// A subshell at its start must not make `$(` look like `$((`.
fn inner_list(items: &List) -> String {
    let text = list(items);
    if text.starts_with('(') { format!(" {text}") } else { text }
}

fn parameter(parameter: &Parameter, quotes: Quotes, next: Option<&Part>) -> String {
    let name = name(&parameter.name);
    let goes_on = matches!(next, Some(Part::Text(text) | Part::Quoted(text))
        if text.starts_with(|c: char| c.is_alphanumeric() || c == '_'));
    let is_short = name.len() == 1 || matches!(parameter.name, Name::Variable(_));

    let operation = match &parameter.operation {
        Operation::Value if is_short && !goes_on => return format!("${name}"),
        Operation::Names if let Name::Elements(prefix, is_joined) = &parameter.name => {
            return format!("${{!{prefix}{}}}", if *is_joined { '*' } else { '@' });
        }
        Operation::Indirect | Operation::Keys | Operation::Names => return format!("${{!{name}}}"),
        Operation::Length => return format!("${{#{name}}}"),
        Operation::Value => String::new(),
        Operation::Default(colon, text) => fallback(*colon, '-', text, quotes),
        Operation::Assign(colon, text) => fallback(*colon, '=', text, quotes),
        Operation::Alternative(colon, text) => fallback(*colon, '+', text, quotes),
        Operation::ErrorIfUnset(colon, text) => {
            fallback(*colon, '?', &text.clone().unwrap_or_default(), quotes)
        }
        Operation::TrimPrefix(extent, pattern) => trim("#", *extent, pattern),
        Operation::TrimSuffix(extent, pattern) => trim("%", *extent, pattern),
        Operation::Substring(offset, length) => {
            let numbers = std::iter::once(offset).chain(length);
            numbers.map(|number| format!(":{}", quoted(&number.parts, ""))).collect()
        }
        Operation::Replace { pattern, replacement, is_everywhere, anchor } => {
            let mark =
                anchor.or(is_everywhere.then_some('/')).map(String::from).unwrap_or_default();
            format!("/{mark}{}/{}", word(pattern), word(replacement))
        }
        Operation::Upper(is_first) => "^".repeat(2 - usize::from(*is_first)),
        Operation::Lower(is_first) => ",".repeat(2 - usize::from(*is_first)),
        Operation::ChangeCase { sign, is_all, pattern } => {
            sign.to_string().repeat(1 + usize::from(*is_all)) + &word(pattern)
        }
        Operation::Quoted => "@Q".to_owned(),
        Operation::Transform(letter) => format!("@{letter}"),
    };
    format!("${{{name}{operation}}}")
}

fn fallback(colon: Colon, sign: char, text: &Word, quotes: Quotes) -> String {
    format!("{}{sign}{}", if colon == Colon::With { ":" } else { "" }, operand(text, quotes))
}

fn operand(text: &Word, quotes: Quotes) -> String {
    if quotes == Quotes::Inside { quoted(&text.parts, "$`\\\"}") } else { word(text) }
}

fn trim(sign: &str, extent: Extent, pattern: &Word) -> String {
    sign.repeat(1 + usize::from(extent == Extent::Longest)) + &word(pattern)
}

fn name(own: &Name) -> String {
    match own {
        Name::Elements(list, is_joined) => {
            format!("{list}[{}]", if *is_joined { '*' } else { '@' })
        }
        Name::Element(list, at) => list.clone() + &subscript(at),
        Name::Indirect(inner) => format!("!{}", name(inner)),
        _ => crate::parameter::display_name(own),
    }
}
