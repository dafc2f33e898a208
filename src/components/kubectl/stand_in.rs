//! Stands in for the machine of a command that runs on none.
//!
//! Such a command has the files of its [`Workspace`], and no variables, programs or network. Its
//! host is asked only to write a file or to edit a text. Its kubeconfig is a value and not a file.

use std::sync::Arc;

use podlab_apiserver::{Body, User};
use podlab_machine::fs::Errno;
use podlab_model::ustar::{Header, REGULAR_FILE};

use crate::invocation::{Defaults, Reply, Step};
use crate::kubeconfig::{FileError, Host, Issuer, KeyPair, Kubeconfig, Source};
use crate::system::{Answer, JoinedInput, Member, SystemCall};
use crate::workspace::{self, Workspace};
use crate::{commands, file_content};

/// The editor that kubectl runs when no variable names another.
const EDITOR: &str = "vi";
const KUBECONFIG: &str = "/.kube/config";

#[derive(Clone, Debug, Default)]
pub(crate) struct StandIn {
    /// The one file that a command can make: the one for its editor.
    temporary: Option<(String, Arc<[u8]>)>,
    /// The call that has started the editor, while that is open.
    editor: Option<u64>,
    /// Whether the host has the kubeconfig as a value, and the command as a file.
    has_made_kubeconfig_file: bool,
}

impl StandIn {
    /// To be called before the command on this line starts.
    pub(crate) fn prepare(&mut self, defaults: &mut Defaults, line: &str) {
        if let Some(files) = kubeconfig_as_files(defaults, line) {
            defaults.kubeconfig = Arc::new(files);
            self.has_made_kubeconfig_file = true;
        }
    }

    /// Returns the answers to the calls among `steps`, and leaves the other steps to the host.
    pub(crate) fn serve(
        &mut self,
        steps: Vec<Step>,
        workspace: &Workspace,
        for_host: &mut Vec<Step>,
    ) -> Vec<(u64, Answer)> {
        let mut answers = Vec::new();
        for step in steps {
            match step {
                Step::System { id, call } => {
                    let answer = self.call(id, call, workspace, for_host);
                    answers.extend(answer.map(|answer| (id, answer)));
                }
                Step::Kubeconfig(changed) if self.has_made_kubeconfig_file => {
                    for_host.extend(kubeconfig_as_value(&changed))
                }
                other => for_host.push(other),
            }
        }
        answers
    }

    /// Makes an edited text the exit of the editor.
    pub(crate) fn translate(&mut self, reply: Reply) -> Reply {
        let Reply::Edited(text) = &reply else { return reply };
        let Some(id) = self.editor.take() else { return reply };

        if let (Some((_, bytes)), Some(text)) = (&mut self.temporary, text) {
            *bytes = text.as_bytes().into();
        }
        Reply::System { id, answer: Answer::Number(0) }
    }

    fn call(
        &mut self,
        id: u64,
        call: SystemCall,
        workspace: &Workspace,
        for_host: &mut Vec<Step>,
    ) -> Option<Answer> {
        Some(match (call, &self.temporary) {
            (SystemCall::Variable(_) | SystemCall::ReadLine, _) => Answer::Text(String::new()),
            (SystemCall::ProcessId, _) => Answer::Number(1),
            (SystemCall::MakeFolders(_), _) => Answer::Done,
            (SystemCall::RemoveFile(_) | SystemCall::Respond { .. }, _) => return None,

            (SystemCall::ReadFile(path), Some((own, bytes))) if path == *own => {
                Answer::Bytes(Arc::clone(bytes))
            }
            (SystemCall::ReadFile(path), _) if let Some(held) = workspace.file(&path) => {
                Answer::Bytes(file_content::bytes(held).into())
            }
            (SystemCall::ReadTree(path), _) if let Some(members) = tree(workspace, &path) => {
                Answer::Members(members)
            }
            (SystemCall::WriteFile { path, bytes }, _) => {
                for_host.push(Step::Write { file: path, text: workspace::hold(bytes.to_vec()) });
                Answer::Done
            }
            (SystemCall::WriteTemporary { pattern, bytes }, _) => {
                let path = pattern.replace('*', "1");
                self.temporary = Some((path.clone(), bytes));
                Answer::Text(path)
            }

            (SystemCall::Run(argv), Some((_, bytes))) if argv[0] == EDITOR => {
                for_host.push(Step::Edit { text: String::from_utf8_lossy(bytes).into_owned() });
                self.editor = Some(id);
                return None;
            }
            (SystemCall::Join { request, input }, _) => {
                give_input(request, &input, workspace, for_host);
                return None;
            }
            _ => Answer::Failed(Errno::NotFound),
        })
    }
}

/// A file, or the files below a folder.
fn tree(workspace: &Workspace, path: &str) -> Option<Arc<[Member]>> {
    let member = |name: String, held: &str| {
        let bytes = Arc::new(file_content::bytes(held).into_owned());
        let size = bytes.len();
        let header = Header { name, mode: 0o644, size, kind: REGULAR_FILE, ..Header::default() };
        Member { header, bytes }
    };

    if let Some(held) = workspace.file(path) {
        return Some([member(String::new(), held)].into());
    }
    let files = workspace.folder(path)?;
    Some(files.into_iter().map(|(name, held)| member(format!("/{name}"), held)).collect())
}

/// There is no stream to join, so the whole input goes with the request that has just been made.
fn give_input(joined: u64, input: &JoinedInput, workspace: &Workspace, steps: &mut [Step]) {
    let stdin = match input {
        JoinedInput::Terminal => return,
        JoinedInput::Nothing => None,
        JoinedInput::StandardInput => workspace.stdin.clone(),
        JoinedInput::Bytes(bytes) => Some(String::from_utf8_lossy(bytes).into()),
    };

    let Some(Step::Request { id, request }) = steps.last_mut() else { return };
    match &mut request.body {
        Body::Exec(options) if *id == joined => {
            (options.stdin, options.live, options.takes_stdin) = (stdin, false, false);
        }
        Body::Attach(options) if *id == joined => options.stdin = stdin,
        _ => {}
    }
}

/// What `kubectl config` works on, if the line is that command and the kubeconfig is a value.
fn kubeconfig_as_files(defaults: &Defaults, line: &str) -> Option<Kubeconfig> {
    if defaults.kubeconfig.source != Source::Memory {
        return None;
    }
    commands::parse(line).filter(|(command, _)| command.path.starts_with("config "))?;

    // Nobody verifies these certificates, so they need only say whose they are.
    let issue = |user: &User| {
        let certificate = Arc::new(serde_json::to_vec(user).expect("a user is plain data"));
        KeyPair { key: Arc::clone(&certificate), certificate }
    };
    let issuer = Issuer { server: &defaults.server, authority: b"podlab", issue: &issue };
    Some(Kubeconfig::load_for(&mut OneFile(&defaults.kubeconfig.to_text(&issuer)), line))
}

/// `None` if the file is unchanged, or has no current context, which a value cannot lack.
fn kubeconfig_as_value(changed: &Kubeconfig) -> Option<Step> {
    let (_, text) = changed.changed_files().first()?;
    let mut identify = |_: &str, pair: &KeyPair| serde_json::from_slice(&pair.certificate).ok();
    let value = Kubeconfig::of_file(&mut OneFile(text), KUBECONFIG, &mut identify)?;
    Some(Step::Kubeconfig(Arc::new(value)))
}

/// A machine that has only a kubeconfig with this text.
struct OneFile<'a>(&'a str);

impl Host for OneFile<'_> {
    fn folder(&self) -> String {
        "/".to_owned()
    }

    fn variable(&self, name: &str) -> Option<String> {
        (name == "KUBECONFIG").then(|| KUBECONFIG.to_owned())
    }

    fn read(&mut self, path: &str) -> Result<Arc<Vec<u8>>, FileError> {
        if path == KUBECONFIG { Ok(Arc::new(self.0.into())) } else { Err(FileError::NotFound) }
    }

    fn check_writable(&mut self, _: &str) -> Result<(), FileError> {
        Ok(())
    }
}
