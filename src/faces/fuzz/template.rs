//! Fills in the lines of `assets/fuzz/commands.txt` and `shell.txt`, whose first lines describe
//! the format.

use podlab_engine::Stream;
use podlab_model::{Kind, Object};
use podlab_scenario::Command;
use podlab_session::Cluster;

use crate::choice::Choose;
use crate::numbers::{INTEGERS, LONGS, QUANTITIES};

const TEXT: &str = include_str!("../../../assets/fuzz/commands.txt");
const SHELL_TEXT: &str = include_str!("../../../assets/fuzz/shell.txt");
const DURATIONS: [&str; 7] = ["0s", "1ns", "1s", "-1s", "87600h", "2562047h", "9999999999h"];

#[derive(Clone, Copy, Debug)]
pub(crate) enum Section {
    /// Commands that change nothing.
    Reading,
    /// Changes that a cluster recovers from.
    Routine,
    /// Faults that can be repaired, and their repairs.
    Faults,
    Destructive,
    /// Keys for a terminal of the workstation.
    Shell,
}

impl Section {
    fn lines(self) -> Vec<&'static str> {
        let heading = format!("[{self:?}]");
        let text = if matches!(self, Self::Shell) { SHELL_TEXT } else { TEXT };
        let section = text.lines().skip_while(|line| *line != heading).skip(1);
        section.take_while(|line| !line.is_empty()).collect()
    }
}

/// Whether a kubectl line is one of [`Section::Routine`], by the words before its first
/// placeholder.
pub(crate) fn is_routine(line: &str) -> bool {
    Section::Routine.lines().iter().any(|template| {
        let start = template
            .trim_start_matches("kubectl ")
            .split('<')
            .next()
            .expect("a split has a first part");
        line.starts_with(start)
    })
}

/// `None` if the cluster has no object that the line asks for, or if a number is too large for a
/// fault.
pub(crate) fn draw(section: Section, cluster: &Cluster, random: &mut Stream) -> Option<Command> {
    Command::parse(&draw_text(section, cluster, random)?).ok()
}

/// `None` if the cluster has no object that the line asks for.
pub(crate) fn draw_text(
    section: Section,
    cluster: &Cluster,
    random: &mut Stream,
) -> Option<String> {
    let template = *random.pick(&section.lines());
    fill(template, cluster, random)
}

fn fill(template: &str, cluster: &Cluster, random: &mut Stream) -> Option<String> {
    let mut pieces = template.split('<');
    let mut line = pieces.next()?.to_owned();

    for piece in pieces {
        let (placeholder, rest) = piece.split_once('>').expect("a placeholder is closed");
        line += &value(placeholder, cluster, random)?;
        line += rest;
    }
    Some(line)
}

/// A placeholder lists choices with `|`. Each is a literal, or with `$` something to draw.
fn value(placeholder: &str, cluster: &Cluster, random: &mut Stream) -> Option<String> {
    let choices: Vec<&str> = placeholder.split('|').collect();
    let choice = *random.pick(&choices);

    Some(match choice {
        "$int" => random.pick(&INTEGERS).to_string(),
        "$long" => random.pick(&LONGS).to_string(),
        "$quantity" => (*random.pick(&QUANTITIES)).to_owned(),
        "$duration" => (*random.pick(&DURATIONS)).to_owned(),
        "$machine" => (*random.choose(&machines(cluster))?).to_owned(),
        "$master" => random.pick(cluster.control_plane_nodes()).name.to_string(),
        "$unit" => {
            let units: Vec<_> = cluster.hall()?.units().into_iter().collect();
            random.choose(&units)?.to_string()
        }
        "$kind" => stored_kind(cluster, random)?.group_resource(),
        "$object" => {
            let objects = cluster.objects(stored_kind(cluster, random)?);
            reference(random.choose(&objects)?)
        }
        "$namespace" => random.choose(&cluster.objects(Kind::Namespace))?.name().to_owned(),
        "$pod" => {
            let pods = cluster.objects(Kind::Pod);
            let pod = random.choose(&pods)?;
            format!("{}/{}", pod.namespace(), pod.name())
        }
        // `$(` and `${` are the shell's.
        _ => match choice.strip_prefix('$').filter(|name| name.starts_with(char::is_alphabetic)) {
            Some(kind) => {
                let kind = Kind::from_word(kind).expect("any other placeholder is a kind");
                reference(random.choose(&cluster.objects(kind))?)
            }
            None => choice.to_owned(),
        },
    })
}

/// How kubectl names an object: `deployment.apps/web -n shop`.
pub(crate) fn reference(object: &Object) -> String {
    let name = format!("{}/{}", object.kind().qualified_singular(), object.name());
    if object.namespace().is_empty() { name } else { format!("{name} -n {}", object.namespace()) }
}

/// Every machine once.
pub(crate) fn machines(cluster: &Cluster) -> Vec<&str> {
    let control_planes = cluster.control_plane_nodes().iter().map(|node| &*node.name);
    let without_kubelet = control_planes.filter(|name| cluster.node(name).is_none());
    cluster.nodes().iter().map(|node| &*node.name).chain(without_kubelet).collect()
}

fn stored_kind(cluster: &Cluster, random: &mut Stream) -> Option<Kind> {
    let kinds: Vec<Kind> = Kind::all().filter(|kind| cluster.count_of(*kind) > 0).collect();
    random.choose(&kinds).copied()
}

#[cfg(test)]
mod tests {
    use podlab_scenario::fault_syntax::FAULTS;

    use super::*;

    #[test]
    fn every_fault_has_a_line() {
        for fault in FAULTS.iter() {
            assert!(TEXT.contains(&fault.name), "assets/fuzz/commands.txt lacks {}", fault.name);
        }
    }

    #[test]
    fn every_placeholder_of_the_shell_is_closed() {
        let lines = Section::Shell.lines();
        assert_eq!(lines.last().copied(), SHELL_TEXT.lines().last());

        for line in lines {
            assert!(line.split('<').skip(1).all(|piece| piece.contains('>')), "{line}");
        }
    }

    #[test]
    fn no_destructive_line_passes_for_routine() {
        for line in Section::Destructive.lines() {
            assert!(!is_routine(line.trim_start_matches("kubectl ")), "{line}");
        }
    }
}
