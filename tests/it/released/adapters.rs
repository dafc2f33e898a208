//! Parts of the library that podlab itself no longer uses still do their work.

use std::sync::Arc;

use ratatui::buffer::Buffer;
use ratatui::layout::Rect;

use podlab::apiserver::StreamChunk;
use podlab::cluster::{Cluster, ClusterSpec};
use podlab::engine::trace::Recording;
use podlab::engine::{Seed, SimDuration, SimTime};
use podlab::kubectl::ssh::SshRequest;
use podlab::kubectl::{self, Defaults, Invocation, Reply, Workspace};
use podlab::machine::data::host::{HostCall, HostReply};
use podlab::machine::guest::{Command, Guest, GuestContext, Installed, Step};
use podlab::machine::kernel::process::WaitReason;
use podlab::machine::{Catalogue, Outgoing, OutgoingId, OutgoingResult};
use podlab::scenario::Language;
use podlab::tui::action::Action;
use podlab::tui::event::{KeyCode, KeyEvent, KeyModifiers};
use podlab::tui::lesson_list::LessonList;
use podlab::tui::locale::Locale;
use podlab::tui::screen::Screen;
use podlab::tui::screen::editor::Editor;
use podlab::tui::screen::ui_command::{EditTarget, UiCommand};
use podlab::tui::screen_context::ScreenContext;
use podlab::tui::theme::Theme;

use crate::harness::{kubectl, kubectl_ok, wait};

/// Runs a line for a host that answers with a text and the exit code 3.
fn ssh_request(line: &str) -> SshRequest {
    let files = [("a.txt".to_owned(), "tea".into())].into_iter().collect();
    let workspace = Workspace { files, ..Workspace::default() };
    let mut invocation = Invocation::new(line, workspace, Defaults::admin());
    let steps = invocation.start(SimTime::ZERO);
    let [kubectl::Step::Ssh { id, request }] = &steps[..] else { panic!("{steps:?}") };

    let chunk =
        StreamChunk { stdout: b"hi\n"[..].into(), exit_code: Some(3), ..StreamChunk::default() };
    let end = invocation.on(Reply::Stream { id: *id, chunk }, SimTime::ZERO);
    assert!(matches!(&end[0], kubectl::Step::Output { text, .. } if text == "hi\n"), "{end:?}");
    assert!(matches!(end.last(), Some(kubectl::Step::Exit { code: 3 })), "{end:?}");
    request.clone()
}

#[test]
fn an_invocation_asks_its_host_to_run_ssh_scp_and_dcim() {
    assert!(matches!(
        ssh_request("ssh root@node-1 -- ls /"),
        SshRequest::Run { host, command: Some(command), .. } if host == "node-1" && command == "ls /"
    ));
    assert!(matches!(
        ssh_request("scp a.txt node-1:/tmp"),
        SshRequest::Copy { to, text: Some(text), .. } if to.path == "/tmp" && &*text == "tea"
    ));
    assert!(matches!(ssh_request("dcim racks"), SshRequest::Dcim(args) if args == ["racks"]));
}

/// `ask TOOL ARGUMENTS` calls a tool of its machine as the guests of 0.3 did.
#[derive(Clone, Debug)]
struct Ask {
    stage: u32,
    pending: Option<OutgoingId>,
}

impl Guest for Ask {
    fn step(&mut self, ctx: &mut GuestContext<'_, '_>) -> Step {
        let (tool, args) = (ctx.argv()[1].clone(), ctx.argv()[2..].to_vec());
        let call = HostCall { tool, args, stage: self.stage, elapsed: SimDuration::ZERO };
        let (host, kernel, out) = ctx.split();
        let request =
            *self.pending.get_or_insert_with(|| kernel.send_request(host, Outgoing::Host(call)));

        let reply: HostReply = match kernel.take_response(request) {
            None => return Step::Wait(WaitReason::Response(request), None),
            Some(OutgoingResult::Http(response)) => serde_json::from_slice(&response.body).unwrap(),
            Some(other) => panic!("{other:?}"),
        };
        out.print(&reply.stdout);
        out.eprint(&reply.stderr);

        let Some(stage) = reply.next_stage else { return Step::exit(reply.exit_code) };
        *self = Self { stage, pending: None };
        Step::Again
    }
}

#[test]
fn a_guest_runs_the_tools_of_its_node_with_a_host_call() {
    let ask =
        Command::guest("ask", Installed::Nodes, |_| Ok(Box::new(Ask { stage: 0, pending: None })));
    let guests = podlab_guests::registry().with_commands(&[ask]);
    let catalogue = Arc::new(Catalogue::new(guests).with_built_in_images().unwrap());
    let mut cluster =
        Cluster::boot(ClusterSpec::default(), catalogue, Seed(1), Recording::On).unwrap();
    wait(&mut cluster, 25);

    kubectl_ok(&mut cluster, "ssh node-1 ask systemctl stop kubelet");
    for (node, line, expected) in [
        ("node-1", "systemctl is-active kubelet", "inactive"),
        ("master-1", "kubeadm upgrade plan", "[upgrade"),
        ("master-1", "kubeadm token delete abcdef", "abcdef"),
    ] {
        let asked = kubectl(&mut cluster, &format!("ssh {node} ask {line}"));
        assert!(asked.contains(expected), "{asked}");
        assert_eq!(asked, kubectl(&mut cluster, &format!("ssh {node} {line}")));
    }
    assert!(kubectl(&mut cluster, "ssh node-1 ask tea").contains("tea: command not found"));
}

fn with_editor<T>(text: &str, body: impl FnOnce(&mut Editor, &ScreenContext<'_>) -> T) -> T {
    let theme = Theme::detect(|_| None);
    let mut editor = Editor::new(EditTarget::File("a.yaml".into()), text, theme);
    let context = ScreenContext {
        theme,
        locale: &Locale::new(Language::English),
        lesson_list: &LessonList::open(Vec::new(), None).unwrap(),
        active: None,
        class: None,
        body: Rect::new(0, 0, 80, 24),
        is_front: true,
        front: editor.name(),
    };
    body(&mut editor, &context)
}

/// What an editor of `text` has saved after these actions; `None` if it has discarded the edit.
fn edited(text: &str, actions: &[Action]) -> Option<String> {
    with_editor(text, |editor, context| {
        for command in actions.iter().flat_map(|action| editor.update(action, context)) {
            if let UiCommand::FinishEdit(result) = command {
                return result.text;
            }
        }
        panic!("the editor is still open");
    })
}

fn key(code: KeyCode) -> Action {
    Action::Key(KeyEvent::new(code, KeyModifiers::NONE))
}

#[test]
fn the_editor_edits() {
    use KeyCode::{Backspace, Char, Delete, Down, End, Enter, Home, Up};
    let saved = |text, keys: &[KeyCode]| {
        edited(text, &Vec::from_iter(keys.iter().copied().map(key).chain([Action::Save]))).unwrap()
    };

    assert_eq!(saved("a: 1\nb: 節\n", &[Down, End, Backspace, Char('3')]), "a: 1\nb: 3\n");
    assert_eq!(saved("  a: 1\n", &[End, Enter, Char('b')]), "  a: 1\n  b\n");
    assert_eq!(saved("a\nb\tc\nd\n", &[Down, Down, Home, Backspace, Up, End, Delete]), "ab\tcd\n");
    assert_eq!(saved("a\r\nb", &[Down, Down, Up, Up]), "a\r\nb");
    assert_eq!(edited("", &[Action::Paste("a\r\nb".into()), Action::Save]).unwrap(), "a\nb\n");
}

#[test]
fn the_editor_scrolls_to_its_cursor() {
    with_editor("a\nb\nc: 1\n", |editor, context| {
        for code in [KeyCode::PageDown, KeyCode::End] {
            editor.update(&key(code), context);
        }
        let mut buffer = Buffer::empty(Rect::new(0, 0, 20, 4));
        editor.draw(context, buffer.area, &mut buffer);

        assert_eq!([(2, 1), (2, 2), (5, 2)].map(|at| buffer[at].symbol()), ["b", "c", "1"]);
        assert_eq!(editor.cursor(context, buffer.area), Some((6, 2).into()));
    });
}

#[test]
fn the_editor_asks_before_it_discards_a_change() {
    let leave = |answer| edited("", &[key(KeyCode::Char('a')), Action::Back, key(answer)]);

    assert_eq!(leave(KeyCode::Enter).as_deref(), Some("a\n"));
    assert_eq!(leave(KeyCode::Char('n')), None);
    assert_eq!(edited("a", &[Action::Back]), None);
}
