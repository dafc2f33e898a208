//! Reads the command line of `systemctl`.
//!
//! Source: systemctl(1).

use podlab_machine::options::{Arg, Parser};

use super::options::KnownOptions;
use crate::run::Reply;

const HELP: &str = "\
systemctl [OPTIONS...] COMMAND [UNIT...]

Commands:
  status, cat, show, is-active, is-enabled, is-failed
  start, stop, restart, try-restart, reload-or-restart, reset-failed
  enable, disable, mask, unmask
  daemon-reload, list-units, list-unit-files, reboot, poweroff

Options:
  --now  -q --quiet  -n --lines=N  -p --property=NAME  --value
  -a --all  -t --type=TYPE  --state=STATE  --failed  --no-legend
  -l --full  --no-pager

This is podlab's model of systemctl. It has the units kubelet, containerd and kube-proxy.
";

const OPTIONS: KnownOptions = KnownOptions {
    tool: "systemctl",
    modelled: "all failed full help lines no-ask-password no-legend no-pager now property quiet \
        state system type value version",
    others: "after before boot-loader-entry boot-loader-menu check-inhibitors drop-in dry-run fail \
        firmware-setup force global host ignore-dependencies ignore-inhibitors image image-policy \
        irreversible job-mode kill-value kill-whom legend machine marked message mkdir no-block \
        no-reload no-wall no-warn output plain preset-mode read-only reboot-argument recursive \
        reverse root runtime show-transaction show-types signal timestamp user wait what when \
        with-dependencies",
    other_letters: "HMPTfiors",
};
const UNIT_TYPES: &str = "service mount swap socket target device automount timer path slice scope";
const LOAD_STATES: &str = "stub loaded not-found bad-setting error merged masked";

#[derive(Default)]
pub(super) struct Options<'a> {
    pub(super) words: Vec<&'a str>,
    pub(super) is_now: bool,
    pub(super) is_quiet: bool,
    pub(super) is_all: bool,
    pub(super) hides_legend: bool,
    pub(super) shows_values: bool,
    pub(super) lines: Option<usize>,
    pub(super) properties: Vec<&'a str>,
    pub(super) types: Vec<&'a str>,
    pub(super) states: Vec<&'a str>,
}

impl<'a> Options<'a> {
    /// The error is the whole answer.
    pub(super) fn parse(args: &'a [String]) -> Result<Self, Reply> {
        let mut options = Self::default();
        let mut parser = Parser::new(args);
        while let Some(arg) = parser.next() {
            let arg = OPTIONS.complete(arg).map_err(|text| Reply::failed(1, &text))?;
            match arg {
                Arg::Operand(word) => options.words.push(word),
                Arg::Long("now") => options.is_now = true,
                Arg::Short('q') | Arg::Long("quiet") => options.is_quiet = true,
                Arg::Short('a') | Arg::Long("all") => options.is_all = true,
                Arg::Long("no-legend") => options.hides_legend = true,
                Arg::Long("value") => options.shows_values = true,
                Arg::Long("failed") => options.states.push("failed"),
                Arg::Long("state") => options.states.extend(value(&mut parser)?.split(',')),
                Arg::Short('t') | Arg::Long("type") => {
                    value(&mut parser)?.split(',').try_for_each(|name| options.add_type(name))?;
                }
                Arg::Short('p') | Arg::Long("property") => {
                    options.properties.extend(value(&mut parser)?.split(','));
                }
                Arg::Short('n') | Arg::Long("lines") => {
                    let text = value(&mut parser)?;
                    let error = Reply::failed(1, &format!("Failed to parse lines '{text}'"));
                    options.lines = Some(text.parse().map_err(|_| error)?);
                }
                // podlab never shortens a line, pages or asks.
                Arg::Short('l') | Arg::Long("full" | "no-pager" | "no-ask-password" | "system") => {
                }
                Arg::Short('h') | Arg::Long("help") => return Err(Reply::done(HELP)),
                Arg::Long("version") => return Err(Reply::done("systemd 255 (255.4)\n")),
                _ => return Err(Reply::failed(1, &OPTIONS.refusal(arg))),
            }
        }
        Ok(options)
    }

    fn add_type(&mut self, name: &'a str) -> Result<(), Reply> {
        let is_in = |list: &str| list.split(' ').any(|known| known == name);
        if name == "help" {
            let types = UNIT_TYPES.replace(' ', "\n");
            return Err(Reply::done(format!("Available unit types:\n{types}\n")));
        } else if is_in(UNIT_TYPES) {
            self.types.push(name);
        } else if is_in(LOAD_STATES) {
            self.states.push(name);
        } else {
            let advice = "Use -t help to see a list of allowed values.";
            let text = format!("Unknown unit type or load state '{name}'.\n{advice}");
            return Err(Reply::failed(1, &text));
        }
        Ok(())
    }
}

fn value<'a>(parser: &mut Parser<'a>) -> Result<&'a str, Reply> {
    parser.value().map_err(|error| Reply::failed(1, &format!("systemctl: {error}")))
}
