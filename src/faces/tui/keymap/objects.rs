//! Keys for the selected object, and keys of tables.

use super::chord::{ctrl, key, letter};
use super::entry::{Entry, Scope, entry, risky};
use crate::action::Action;
use crate::event::KeyCode;
use crate::screen_name::ScreenName as S;

pub(super) fn objects() -> Vec<Entry> {
    let table = Scope::On(&[S::Table]);
    let selection = Scope::On(&[
        S::Topology,
        S::Rack,
        S::Server,
        S::Table,
        S::Tree,
        S::Lesson,
        S::Usage,
        S::Storage,
        S::Releases,
        S::Inspect,
        S::Services,
        S::Dns,
        S::Network,
        S::Why,
    ]);
    vec![
        entry(
            key(KeyCode::Enter),
            Action::Enter,
            "key-open",
            Scope::On(&[
                S::Topology,
                S::Server,
                S::Table,
                S::Tree,
                S::Events,
                S::Trace,
                S::Scheduler,
                S::Quota,
                S::Usage,
                S::Storage,
                S::Termination,
                S::Services,
                S::Dns,
                S::Network,
            ]),
            2,
        ),
        entry(key(KeyCode::Enter), Action::Enter, "key-become", Scope::On(&[S::Users]), 0),
        entry(
            key(KeyCode::Enter),
            Action::Enter,
            "key-open",
            Scope::On(&[S::Hall, S::Rack, S::Why]),
            0,
        ),
        entry(key(KeyCode::Tab), Action::Cycle, "key-next-layer", Scope::On(&[S::Hall]), 0),
        entry(letter('d'), Action::Describe, "key-describe", selection, 2),
        entry(letter('y'), Action::Yaml, "key-yaml", selection, 2),
        entry(letter('l'), Action::Logs, "key-logs", selection, 2),
        entry(letter('p'), Action::PreviousLogs, "key-previous", selection, 6),
        risky(letter('e'), Action::Edit, "key-edit", selection, 3),
        risky(ctrl('d'), Action::Delete, "key-delete", selection, 4),
        entry(letter('s'), Action::Shell, "key-shell", selection, 5),
        entry(letter('o'), Action::OwnerTree, "key-tree", selection, 5),
        entry(letter('i'), Action::Inspect, "key-inside", selection, 3),
        entry(letter('c'), Action::Decision, "key-decision", selection, 6),
        entry(
            letter('/'),
            Action::Filter,
            "key-filter",
            Scope::On(&[S::Table, S::Text, S::Events, S::Trace]),
            3,
        ),
        entry(letter('0'), Action::AllNamespaces, "key-all-namespaces", table, 5),
        entry(letter('n'), Action::Namespace, "key-namespace", table, 5),
        entry(letter('S'), Action::Sort, "key-sort", table, 7),
        entry(letter('R'), Action::SortReverse, "key-sort-reverse", table, 9),
        entry(letter('W'), Action::Wide, "key-wide", table, 7),
        entry(letter('W'), Action::Wide, "key-heartbeats", Scope::On(&[S::Trace]), 4),
        entry(
            key(KeyCode::Tab),
            Action::Cycle,
            "key-cycle",
            Scope::On(&[S::Scheduler, S::Load, S::Quota, S::Etcd, S::Inspect]),
            3,
        ),
        entry(
            key(KeyCode::Tab),
            Action::Cycle,
            "key-next-view",
            Scope::On(&[S::Network, S::Services, S::Dns]),
            0,
        ),
        entry(
            key(KeyCode::Tab),
            Action::Cycle,
            "key-next-link",
            Scope::On(&[S::Storage, S::Why]),
            0,
        ),
        entry(key(KeyCode::Tab), Action::Cycle, "key-next-sender", Scope::On(&[S::Route]), 0),
        entry(key(KeyCode::Enter), Action::Enter, "key-target", Scope::On(&[S::Route]), 0),
        entry(letter('/'), Action::Filter, "key-target", Scope::On(&[S::Route]), 9),
        entry(key(KeyCode::Tab), Action::Cycle, "key-beside", Scope::On(&[S::Termination]), 0),
        entry(key(KeyCode::Left), Action::Left, "key-earlier-end", Scope::On(&[S::Termination]), 1),
        entry(key(KeyCode::Right), Action::Right, "key-later-end", Scope::On(&[S::Termination]), 1),
        entry(key(KeyCode::Tab), Action::NextPane, "key-next-box", Scope::On(&[S::Topology]), 7),
    ]
}
