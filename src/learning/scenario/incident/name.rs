//! The name of an incident, which says what is asked for: `incident[-TOPIC][-levelN][-NUMBER]`.

use std::fmt;

use serde::Deserialize;

use super::application::Application;

/// An incident has as many mistakes as its level.
pub const LEVEL_MAX: usize = 3;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct IncidentName {
    pub topic: Option<Topic>,
    pub level: usize,
    pub number: u64,
}

/// What a mistake is about.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Topic {
    Images,
    Config,
    Network,
    Probes,
    Resources,
    Storage,
    Security,
    Nodes,
}

impl Topic {
    /// In the order in which the course teaches them.
    pub const ALL: [Self; 8] = [
        Self::Images,
        Self::Config,
        Self::Network,
        Self::Probes,
        Self::Resources,
        Self::Storage,
        Self::Security,
        Self::Nodes,
    ];

    #[must_use]
    pub fn as_str(self) -> &'static str {
        match self {
            Self::Images => "images",
            Self::Config => "config",
            Self::Network => "network",
            Self::Probes => "probes",
            Self::Resources => "resources",
            Self::Storage => "storage",
            Self::Security => "security",
            Self::Nodes => "nodes",
        }
    }

    /// The concepts of the course that a learner needs for it, beside those of the application.
    fn needs(self) -> &'static [&'static str] {
        match self {
            Self::Images => &["inspecting", "registry"],
            Self::Config => &["config", "restart"],
            Self::Network => &["service", "dns"],
            Self::Probes => &["liveness"],
            Self::Resources => &["resources"],
            Self::Storage => &["storage-class"],
            Self::Security => &["rbac", "admission"],
            Self::Nodes => &["node-failure", "drain"],
        }
    }
}

impl IncidentName {
    /// Without a level it is 1, and so is the number.
    #[must_use]
    pub fn parse(text: &str) -> Option<Self> {
        let mut words = text.split('-').peekable();
        words.next().filter(|word| *word == "incident")?;

        let topic = Topic::ALL.into_iter().find(|it| words.next_if_eq(&it.as_str()).is_some());
        let level = match words.next_if(|word| word.starts_with("level")) {
            Some(word) => (1..=LEVEL_MAX).find(|level| word == format!("level{level}"))?,
            None => 1,
        };
        let number = words.next().map_or(Some(1), |word| word.parse().ok())?;
        words.next().is_none().then_some(Self { topic, level, number })
    }

    /// The name without its number.
    pub(super) fn kind(&self) -> String {
        let topic = self.topic.map(|it| format!("-{}", it.as_str())).unwrap_or_default();
        let level = if self.level > 1 { format!("-level{}", self.level) } else { String::new() };
        format!("incident{topic}{level}")
    }

    /// Numbers that follow each other go through the applications.
    #[must_use]
    pub fn application(&self) -> &'static Application {
        let all = Application::built_in().iter();
        let fitting: Vec<_> =
            all.filter(|it| self.topic.is_none_or(|topic| it.topics.contains(&topic))).collect();
        fitting[(self.number.wrapping_sub(1) % fitting.len() as u64) as usize]
    }

    #[must_use]
    pub fn minutes(&self) -> u32 {
        10 * self.level as u32
    }

    /// The concepts of the course that a learner needs for it.
    pub fn needs(&self) -> impl Iterator<Item = &'static str> + use<> {
        let application = self.application();
        let topic = self.topic;
        let topics = application.topics.iter().filter(move |it| topic.is_none_or(|t| t == **it));
        let own = application.needs.iter().map(String::as_str);
        topics.flat_map(|it| it.needs().iter().copied()).chain(own)
    }
}

impl fmt::Display for IncidentName {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}-{}", self.kind(), self.number)
    }
}
