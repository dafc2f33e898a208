//! `test` and `[`.

use podlab_engine::SimTime;
use podlab_guest_common::{operand, stdio};
use podlab_machine::fs::View;
use podlab_machine::fs::path;
use podlab_machine::fs::view::NodeRef;
use podlab_machine::guest::Context;
use podlab_machine::image::Dialect;
use podlab_machine::image::executable::Flavour;
use podlab_machine::kernel::Kernel;
use podlab_machine::kernel::descriptor::OpenKind;
use podlab_machine::kernel::process::HostPid;

/// `test expression`, `[ expression ]`: exits with 0 if true, 1 if false, 2 on an error.
pub fn test(context: &mut Context<'_, '_>) -> i32 {
    let kind = match (context.shell, context.flavour) {
        (Some(dialect), _) => dialect,
        (None, Flavour::Busybox) => Dialect::Ash,
        (None, Flavour::Gnu) => Dialect::Bash,
    };
    let mut args: Vec<&str> = context.argv[1..].iter().map(String::as_str).collect();
    if context.name() == "[" && args.pop() != Some("]") {
        context.print_error(if kind == Dialect::Bash { "missing `]'" } else { "missing ]" });
        return 2;
    }

    let mut reader =
        Parser { args: &args, at: 0, kind, depth: 0, host: context.host, kernel: context.kernel };
    match reader.evaluate() {
        Ok(holds) => i32::from(!holds),
        Err(error) => {
            context.print_error(&error);
            2
        }
    }
}

/// The maximum nesting depth of parentheses.
const DEPTH_MAX: usize = 50;

struct Parser<'r, 'm> {
    args: &'r [&'r str],
    at: usize,
    kind: Dialect,
    depth: usize,
    host: HostPid,
    kernel: &'r mut Kernel<'m>,
}

type EvalResult = Result<bool, String>;

impl Parser<'_, '_> {
    fn peek(&self, ahead: usize) -> Option<&str> {
        self.args.get(self.at + ahead).copied()
    }

    /// Up to three arguments are interpreted by their count, as POSIX specifies, even if they look
    /// like operators.
    fn evaluate(&mut self) -> EvalResult {
        match self.args {
            [] => return Ok(false),
            [word] => return Ok(!word.is_empty()),
            ["!", word] => return Ok(word.is_empty()),
            [operator, operand] if self.kind == Dialect::Bash => {
                let operator = if *operator == "-a" { "-e" } else { *operator };
                let found = unary(operator, operand, self.host, self.kernel);
                return found.ok_or_else(|| format!("{operator}: unary operator expected"));
            }
            [left, operator, right] if is_binary(operator) => {
                return self.compare(left, operator, right);
            }
            [left, "-a", right] => return Ok(!left.is_empty() && !right.is_empty()),
            [left, "-o", right] => return Ok(!left.is_empty() || !right.is_empty()),
            [first, operator, _]
                if self.kind == Dialect::Bash && *first != "!" && *first != "(" =>
            {
                return Err(format!("{operator}: binary operator expected"));
            }
            _ => {}
        }

        // Longer expressions follow the grammar, in which `-a` binds tighter than `-o`.
        let value = self.or()?;
        let Some(next) = self.peek(0) else { return Ok(value) };
        Err(match self.kind {
            Dialect::Dash => {
                format!("{}: unexpected operator", self.args[self.at.saturating_sub(1)])
            }
            Dialect::Bash => "too many arguments".to_owned(),
            Dialect::Ash => format!("{next}: unknown operand"),
        })
    }

    fn compare(&mut self, left: &str, operator: &str, right: &str) -> EvalResult {
        if operator == "==" && self.kind == Dialect::Dash {
            return Err(format!("{left}: unexpected operator"));
        }
        if let "-nt" | "-ot" | "-ef" = operator {
            return Ok(compare_files(left, operator, right, self.kind, self.host, self.kernel));
        }
        binary(left, operator, right).map_err(|word| match self.kind {
            Dialect::Dash => format!("Illegal number: {word}"),
            Dialect::Bash => format!("{word}: integer expression expected"),
            Dialect::Ash if word.is_empty() => "bad number".to_owned(),
            Dialect::Ash => format!("{word}: bad number"),
        })
    }

    fn or(&mut self) -> EvalResult {
        let mut value = self.and()?;
        while self.peek(0) == Some("-o") {
            self.at += 1;
            value |= self.and()?;
        }
        Ok(value)
    }

    fn and(&mut self) -> EvalResult {
        let mut value = self.not()?;
        while self.peek(0) == Some("-a") {
            self.at += 1;
            value &= self.not()?;
        }
        Ok(value)
    }

    fn not(&mut self) -> EvalResult {
        let mut is_negated = false;
        // In `! = x`, the `!` is an operand.
        while self.peek(0) == Some("!")
            && self.peek(1).is_some()
            && !self.peek(1).is_some_and(is_binary)
        {
            self.at += 1;
            is_negated.toggle();
        }
        self.primary().map(|value| value != is_negated)
    }

    fn primary(&mut self) -> EvalResult {
        let Some(first) = self.peek(0).map(str::to_owned) else {
            return Err("argument expected".to_owned());
        };

        if let (Some(operator), Some(right)) = (self.peek(1), self.peek(2))
            && is_binary(operator)
        {
            let operator = operator.to_owned();
            let right = right.to_owned();
            self.at += 3;
            return self.compare(&first, &operator, &right);
        }

        if first == "(" && self.peek(1).is_some() && self.depth < DEPTH_MAX {
            self.at += 1;
            self.depth += 1;
            let value = self.or()?;
            self.depth -= 1;
            if self.peek(0) != Some(")") {
                let text = if self.kind == Dialect::Bash {
                    "`)' expected"
                } else {
                    "closing paren expected"
                };
                return Err(text.to_owned());
            }
            self.at += 1;
            return Ok(value);
        }

        if let Some(operand) = self.peek(1).map(str::to_owned)
            && let Some(value) = unary(&first, &operand, self.host, self.kernel)
        {
            self.at += 2;
            return Ok(value);
        }

        self.at += 1;
        Ok(!first.is_empty())
    }
}

/// `-nt` and `-ot` compare modification times; `-ef` compares identity.
pub(crate) fn compare_files(
    left: &str,
    operator: &str,
    right: &str,
    dialect: Dialect,
    host: HostPid,
    kernel: &mut Kernel<'_>,
) -> bool {
    let Some(process) = kernel.sandbox.processes.get(&host) else { return false };
    let (Some(container), user, cwd) = (process.container, process.user, process.cwd.clone())
    else {
        return false;
    };
    let Some(view) = kernel.view(container, user) else { return false };

    let left_time = modification_time(left, &cwd, &view);
    let right_time = modification_time(right, &cwd, &view);
    // Only bash treats a missing file as older than any other.
    if dialect != Dialect::Bash && (left_time.is_none() || right_time.is_none()) {
        return false;
    }
    match operator {
        "-nt" => left_time > right_time,
        "-ot" => left_time < right_time,
        _ => {
            view.resolve(&path::absolute(&cwd, left)) == view.resolve(&path::absolute(&cwd, right))
        }
    }
}

fn modification_time(file: &str, cwd: &str, view: &View<'_>) -> Option<SimTime> {
    match view.find(&path::absolute(cwd, file)).ok()? {
        NodeRef::File(file) => Some(file.meta.modified),
        NodeRef::Directory(folder) => Some(folder.meta.modified),
        NodeRef::Link(_) => None,
    }
}

fn is_binary(operator: &str) -> bool {
    "= == != < > -eq -ne -lt -le -gt -ge -nt -ot -ef".split(' ').any(|binary| binary == operator)
}

/// Compares two strings or integers.
///
/// # Errors
/// The operand that is not an integer.
pub(crate) fn binary(left: &str, operator: &str, right: &str) -> Result<bool, String> {
    Ok(match operator {
        "=" | "==" => left == right,
        "!=" => left != right,
        "<" => left < right,
        ">" => left > right,
        "-eq" => number(left)? == number(right)?,
        "-ne" => number(left)? != number(right)?,
        "-lt" => number(left)? < number(right)?,
        "-le" => number(left)? <= number(right)?,
        "-gt" => number(left)? > number(right)?,
        "-ge" => number(left)? >= number(right)?,
        _ => false,
    })
}

/// The error is the word itself.
fn number(word: &str) -> Result<i64, String> {
    word.trim().parse::<i64>().map_err(|_| word.to_owned())
}

/// Evaluates a unary string or file test; `None` if the operator is unknown.
pub(crate) fn unary(
    operator: &str,
    operand: &str,
    host: HostPid,
    kernel: &mut Kernel<'_>,
) -> Option<bool> {
    match operator {
        "-n" => return Some(!operand.is_empty()),
        "-z" => return Some(operand.is_empty()),
        "-t" => {
            let terminal = operand.parse().ok().and_then(|it| stdio::terminal(it, host, kernel));
            return Some(terminal.is_some());
        }
        _ => {}
    }

    // No folder holds `/dev/fd/63`, which `<(…)` stands for.
    let number = if operand == "/dev/stdin" { Some("0") } else { operand.strip_prefix("/dev/fd/") };
    if let Some(number) = number.and_then(|number| number.parse().ok())
        && let "-e" | "-r" | "-p" = operator
    {
        let open = crate::open_descriptor(number, host, kernel);
        let file = open.and_then(|open| kernel.sandbox.open.get(&open));
        return Some(file.is_some_and(|file| {
            operator != "-p" || matches!(file.kind, OpenKind::PipeRead(_) | OpenKind::PipeWrite(_))
        }));
    }

    let process = kernel.sandbox.processes.get(&host)?;
    let file = path::absolute(&process.cwd, operand);
    // Testing `/proc/PID` is the usual way to wait for a process that is not a child.
    if let Some(pid) =
        file.strip_prefix("/proc/").filter(|pid| !pid.contains('/') && !pid.is_empty())
        && pid.bytes().all(|byte| byte.is_ascii_digit())
    {
        return Some(
            matches!(operator, "-e" | "-d" | "-r" | "-x")
                && kernel.proc_process(host, pid).is_some(),
        );
    }

    let cwd = process.cwd.clone();
    let view = kernel.view_for(host, &[&file]).ok()?;
    // Only these two do not follow a link.
    if operator == "-L" || operator == "-h" {
        let place = view.resolve_link(&file).ok();
        return Some(
            place.is_some_and(|place| matches!(view.node_at(&place), Some(NodeRef::Link(_)))),
        );
    }

    let found = view.find(&file).ok().filter(|_| operand::check(operand, &cwd, &view).is_ok());
    let meta = match found {
        Some(NodeRef::File(file)) => Some(file.meta),
        Some(NodeRef::Directory(directory)) => Some(directory.meta),
        _ => None,
    };
    let has_bit = |bit: u16| meta.is_some_and(|meta| meta.mode & bit != 0);
    let may = |bit| meta.is_some_and(|meta| view.has_permission(meta, bit));

    Some(match operator {
        "-e" => found.is_some(),
        "-f" => matches!(found, Some(NodeRef::File(file)) if !file.meta.is_device()),
        "-c" => meta.is_some_and(|meta| meta.is_device()),
        "-d" => matches!(found, Some(NodeRef::Directory(_))),
        "-s" => match found {
            Some(NodeRef::File(file)) => !file.is_empty(),
            found => found.is_some(),
        },
        "-O" => meta.is_some_and(|meta| meta.owner == view.user),
        "-G" => meta.is_some_and(|meta| meta.group == view.group),
        "-u" => has_bit(0o4000),
        "-g" => has_bit(0o2000),
        "-k" => has_bit(0o1000),
        "-r" => may(4),
        "-w" => may(2) && view.check_writable(&file) != Err(podlab_machine::fs::Errno::ReadOnly),
        "-x" => may(1),
        // podlab's files are never block devices, pipes or sockets.
        "-b" | "-p" | "-S" => false,
        _ => return None,
    })
}
