//! The views that have their name in the header.

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub enum Tab {
    /// Only where there is no room for the story beside the others.
    Story,
    Hall,
    /// The picture.
    Cluster,
    Requests,
    Messages,
    /// The rest are the dashboard's.
    Timeline,
    Results,
    Prevent,
    Source,
    Events,
}

impl Tab {
    /// The text id of its name.
    pub fn caption(self) -> &'static str {
        match self {
            Self::Story => "view-story",
            Self::Hall => "view-hall",
            Self::Cluster => "view-topology",
            Self::Requests => "view-load",
            Self::Messages => "view-trace",
            Self::Timeline => "dashboard-tab-timeline",
            Self::Prevent => "dashboard-tab-prevent",
            Self::Results => "playback-tab-results",
            Self::Source => "playback-tab-source",
            Self::Events => "dashboard-tab-events",
        }
    }
}
