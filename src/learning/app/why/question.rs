//! Reads the arguments of `why`.

use podlab_explain::diagnosis::{self, Subject, SubjectError};
use podlab_session::{Cluster, TraceSource as Source};

/// `why [KIND/NAME | KIND NAME | URL] [-n NAMESPACE] [--from pod/NAME|node/NAME|outside]`
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Question {
    /// What is asked about, in one or two words; none for the last thing that failed.
    pub words: Vec<String>,
    pub namespace: Option<String>,
    /// Who requests a URL.
    pub from: Option<String>,
}

#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum QuestionError {
    #[error("there is no option {0}; there are -n and --from")]
    UnknownOption(String),
    #[error("{0} needs a value")]
    NoValue(String),
    #[error("ask about one thing at a time, as KIND/NAME")]
    TooManyWords,
    #[error("--from {0}: expected pod/NAME, node/NAME or outside")]
    BadSender(String),
    #[error("--from names the sender of a request, so it needs a URL to ask about")]
    SenderWithoutUrl,
    /// There are no words, and nothing of the learner's has failed.
    #[error("name what to explain, as KIND/NAME")]
    Nothing,
    #[error(transparent)]
    Subject(#[from] SubjectError),
}

impl Question {
    /// # Errors
    /// For an option that is unknown or lacks its value.
    pub fn parse(arguments: &[String]) -> Result<Self, QuestionError> {
        let mut question = Self::default();
        let mut rest = arguments.iter();
        while let Some(argument) = rest.next() {
            if !argument.starts_with('-') {
                question.words.push(argument.clone());
                continue;
            }

            let (option, attached) = match argument.split_once('=') {
                Some((option, value)) => (option, Some(value)),
                None => (argument.as_str(), None),
            };
            let slot = match option {
                "-n" | "--namespace" => &mut question.namespace,
                "--from" => &mut question.from,
                _ => return Err(QuestionError::UnknownOption(option.to_owned())),
            };
            let value = attached.or_else(|| rest.next().map(String::as_str));
            let value = value.ok_or_else(|| QuestionError::NoValue(option.to_owned()))?;
            *slot = Some(value.to_owned());
        }
        Ok(question)
    }

    /// # Errors
    /// If the cluster has no such thing.
    pub fn subject(&self, cluster: &Cluster) -> Result<Subject, QuestionError> {
        let text = match &self.words[..] {
            [] => return diagnosis::last_failure(cluster).ok_or(QuestionError::Nothing),
            [one] => one.clone(),
            [kind, name] => format!("{kind}/{name}"),
            _ => return Err(QuestionError::TooManyWords),
        };

        let namespace = self.namespace.as_deref().unwrap_or(cluster.namespace());
        let from = self.sender(cluster, namespace)?;
        let subject = Subject::find(cluster, &text, namespace, from)?;
        if self.from.is_some() && !matches!(subject, Subject::Request { .. }) {
            return Err(QuestionError::SenderWithoutUrl);
        }
        Ok(subject)
    }

    fn sender(&self, cluster: &Cluster, namespace: &str) -> Result<Source, QuestionError> {
        let Some(from) = self.from.as_deref().filter(|from| *from != "outside") else {
            return Ok(Source::Outside);
        };

        match Subject::find(cluster, from, namespace, Source::Outside)? {
            Subject::Object(key) if key.kind == podlab_model::Kind::Pod => {
                Ok(Source::Pod(key.namespace, key.name))
            }
            Subject::Object(key) if key.kind == podlab_model::Kind::Node => {
                Ok(Source::Node(key.name))
            }
            _ => Err(QuestionError::BadSender(from.to_owned())),
        }
    }
}

/// The command that asks about a subject; `None` if there is none.
#[must_use]
pub fn command_for(subject: &Subject, cluster: &Cluster) -> Option<String> {
    let in_namespace = |namespace: &str| match namespace {
        _ if namespace.is_empty() || namespace == cluster.namespace() => String::new(),
        _ => format!(" -n {namespace}"),
    };

    let name = podlab_session::quoted(&subject.to_string());
    match subject {
        Subject::Object(key) => Some(format!("why {name}{}", in_namespace(&key.namespace))),
        Subject::Request { from: Source::Pod(namespace, pod), .. } => {
            Some(format!("why {name} --from pod/{pod}{}", in_namespace(namespace)))
        }
        Subject::Request { from: Source::Node(node), .. } => {
            Some(format!("why {name} --from node/{node}"))
        }
        Subject::Volume { .. } | Subject::Refusal => None,
        _ => Some(format!("why {name}")),
    }
}
