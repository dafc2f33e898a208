//! Any one of the screens.

use std::ops::{Deref, DerefMut};

use super::{
    Screen, alerts, challenge, class, cluster, compare, consent, dashboard, dns, editor, events,
    failures, fault, filter, flows, hall, help, home, inspect, inspector, load, namespaces,
    network, reference, survival, table, tasks, text, trace, tree, usage, users, why,
};
use crate::command::dialog::{Confirm, Menu};

macro_rules! screens {
    ($($variant:ident($screen:ty),)*) => {
        /// A front end matches on it, so that it cannot forget to draw one.
        pub enum OpenScreen {
            $($variant(Box<$screen>),)*
        }

        impl Deref for OpenScreen {
            type Target = dyn Screen;

            fn deref(&self) -> &Self::Target {
                match self {
                    $(Self::$variant(screen) => &**screen,)*
                }
            }
        }

        impl DerefMut for OpenScreen {
            fn deref_mut(&mut self) -> &mut Self::Target {
                match self {
                    $(Self::$variant(screen) => &mut **screen,)*
                }
            }
        }

        $(impl From<$screen> for OpenScreen {
            fn from(screen: $screen) -> Self {
                Self::$variant(Box::new(screen))
            }
        })*
    };
}

screens! {
    Home(home::Home),
    HomePage(home::page::Page),
    Roster(class::roster::Roster),
    Lesson(cluster::LessonScreen),
    Topology(cluster::Topology),
    Tasks(tasks::TasksScreen),
    Timeline(dashboard::timeline::TimelineScreen),
    Results(dashboard::results::ResultsScreen),
    Prevent(dashboard::prevent::PreventScreen),
    Source(dashboard::source::SourceScreen),
    About(dashboard::about::AboutScreen),
    Inspector(inspector::Inspector),
    Hall(hall::HallScreen),
    Rack(hall::rack::RackScreen),
    Server(hall::server::ServerScreen),
    Table(table::Table),
    Text(text::TextScreen),
    Events(events::Events),
    Trace(trace::TraceScreen),
    Users(users::UsersScreen),
    Flows(flows::FlowsScreen),
    Survival(survival::SurvivalScreen),
    Load(load::LoadScreen),
    Usage(usage::UsageScreen),
    Alerts(alerts::AlertsScreen),
    Network(network::NetworkScreen),
    Dns(dns::DnsScreen),
    Inspect(inspect::InspectScreen),
    Tree(tree::Tree),
    Compare(compare::Compare),
    Why(why::WhyScreen),
    Reference(reference::ReferenceScreen),
    Challenge(challenge::ChallengeScreen),
    Sheet(help::KeySheet),
    Help(help::Help),
    Failures(failures::FailureList),
    Fault(fault::FaultPalette),
    Menu(Menu),
    Confirm(Confirm),
    Consent(consent::Consent),
    Namespaces(namespaces::Namespaces),
    Filter(filter::Filter),
    Editor(editor::Editor),
    Message(class::message::MessageLine),
    Answers(class::answers::AnswerList),
    Ranking(class::results::ResultList),
    Votes(class::votes::VoteList),
}
