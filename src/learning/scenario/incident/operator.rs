//! The kinds of mistakes. Each applies wherever an application has a place for it, and knows no
//! application.

use serde::Deserialize;

use podlab_engine::random::Stream;

use super::application::Application;
use super::machines::{self, MachineFault};
use super::name::Topic;
use super::site::{Edit, Site, YamlFile};
use super::{edits, settings};

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Operator {
    MisspellReference,
    MisspellLabel,
    MisspellHost,
    MisspellVariable,
    MisspellCommand,
    ChangePort,
    ChangePath,
    ChangeImage,
    ChangePassword,
    ShrinkNumber,
    MistakeUnit,
    FlipSwitch,
    DropField,
    DropRule,
    DropObject,
    SwapMounts,
    WrongNamespace,
    StopService,
    BreakKubelet,
    CloseNodes,
    PowerOff,
    FillDisk,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Mistake {
    pub operator: Operator,
    pub topic: Topic,
    pub change: Change,
}

#[derive(Clone, Debug, PartialEq)]
pub enum Change {
    File(Edit),
    Machine(MachineFault),
}

impl Operator {
    pub(crate) const ALL: [Self; 22] = [
        Self::MisspellReference,
        Self::MisspellLabel,
        Self::MisspellHost,
        Self::MisspellVariable,
        Self::MisspellCommand,
        Self::ChangePort,
        Self::ChangePath,
        Self::ChangeImage,
        Self::ChangePassword,
        Self::ShrinkNumber,
        Self::MistakeUnit,
        Self::FlipSwitch,
        Self::DropField,
        Self::DropRule,
        Self::DropObject,
        Self::SwapMounts,
        Self::WrongNamespace,
        Self::StopService,
        Self::BreakKubelet,
        Self::CloseNodes,
        Self::PowerOff,
        Self::FillDisk,
    ];

    /// How common such mistakes are, by podlab's own judgement. Typos are drawn less often than they
    /// happen, since one is much like another.
    pub(super) fn weight(self) -> usize {
        match self {
            Self::ChangePort | Self::DropField => 8,
            Self::ShrinkNumber | Self::DropRule => 7,
            Self::MisspellReference | Self::MisspellLabel | Self::ChangePath => 4,
            Self::WrongNamespace | Self::ChangePassword | Self::FlipSwitch => 4,
            Self::MisspellHost | Self::ChangeImage | Self::SwapMounts | Self::MistakeUnit => 3,
            Self::MisspellVariable | Self::MisspellCommand | Self::DropObject => 2,
            Self::StopService | Self::BreakKubelet | Self::CloseNodes => 1,
            Self::PowerOff | Self::FillDisk => 1,
        }
    }

    /// A mistake for each place that the application has for each operator. Many are harmless.
    pub(crate) fn mistakes_in(application: &Application, stream: &mut Stream) -> Vec<Mistake> {
        let files = YamlFile::all_in(application);
        let sites: Vec<Site<'_>> = files.iter().flat_map(YamlFile::sites).collect();
        let services = settings::service_names(&sites);

        let mut mistakes = Vec::new();
        for site in &sites {
            for operator in Self::ALL {
                let topic = match (operator, site.topic()) {
                    (Self::ChangePort | Self::MisspellHost, Topic::Config) => Topic::Network,
                    (_, topic) => topic,
                };
                let edits = operator.edits(site, &services, stream).into_iter();
                mistakes.extend(edits.map(|it| Mistake::in_file(operator, topic, it)));
            }
        }

        mistakes.extend(settings::in_dockerfiles(application, stream));
        mistakes.extend(machines::faults(application));
        mistakes
    }

    fn edits(self, site: &Site<'_>, services: &[&str], stream: &mut Stream) -> Vec<Edit> {
        let only = match self {
            Self::MisspellHost => return settings::misspell_hosts(site, services, stream),
            Self::ChangePort if settings::is_setting(site) => {
                return settings::change_ports(site, stream);
            }
            Self::ChangePath if settings::is_setting(site) => {
                return settings::change_paths(site, stream);
            }
            Self::SwapMounts => return edits::swap_mounts(site),
            Self::ChangePort => edits::change_port(site, stream),
            Self::ChangePath => edits::change_path(site, stream),
            Self::MisspellReference => edits::misspell_reference(site, stream),
            Self::MisspellLabel => edits::misspell_label(site, stream),
            Self::MisspellVariable => settings::misspell_variable(site, stream),
            Self::MisspellCommand => settings::misspell_command(site, stream),
            Self::ChangePassword => settings::change_password(site, stream),
            Self::ChangeImage => edits::change_image(site, stream),
            Self::ShrinkNumber => edits::shrink_number(site),
            Self::MistakeUnit => edits::mistake_unit(site),
            Self::FlipSwitch => edits::flip_switch(site),
            Self::DropField => edits::drop_field(site),
            Self::DropRule => edits::drop_rule(site),
            Self::DropObject => edits::drop_object(site),
            Self::WrongNamespace => edits::wrong_namespace(site),
            Self::StopService | Self::BreakKubelet | Self::CloseNodes => None,
            Self::PowerOff | Self::FillDisk => None,
        };
        only.into_iter().collect()
    }
}

impl Mistake {
    pub(super) fn in_file(operator: Operator, topic: Topic, edit: Edit) -> Self {
        Self { operator, topic, change: Change::File(edit) }
    }

    #[must_use]
    pub fn edit(&self) -> Option<&Edit> {
        if let Change::File(edit) = &self.change { Some(edit) } else { None }
    }

    pub(super) fn fault(&self) -> Option<&MachineFault> {
        if let Change::Machine(fault) = &self.change { Some(fault) } else { None }
    }

    /// Two mistakes in one object would be found together, and could undo each other. Two of one kind
    /// would be dull.
    pub(super) fn conflicts_with(&self, other: &Self) -> bool {
        match (&self.change, &other.change) {
            _ if self.operator == other.operator => true,
            (Change::File(one), Change::File(other)) => {
                one.file == other.file && one.object == other.object
            }
            (Change::Machine(one), Change::Machine(other)) => one.overlaps(other),
            _ => false,
        }
    }
}
