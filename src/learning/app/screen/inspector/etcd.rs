//! etcd and leases: members with their Raft state, the tail of the log, leases and their holders,
//! API servers and the load balancer.

use podlab_explain::diagnosis::Subject;
use podlab_model::ObjectKey;
use podlab_session::{Cluster, ComponentName, ControlPlaneNode};

use crate::command::Command;
use crate::context::Context;
use crate::dashboard::scene::node_key;
use crate::pane::etcd;
use crate::remark::Field;
use crate::screen::Screen;
use crate::screen_name::ScreenName;
use crate::symbols::Meaning;
use crate::web::board::Board;
use crate::web::content::Content;

/// Members, API servers and leases, and the log of one member.
#[derive(Default)]
pub struct EtcdScreen {
    /// Counts presses of the key that cycles; the member is this modulo their number.
    pub member: usize,
}

impl EtcdScreen {
    pub(super) fn of(context: &Context<'_>, key: &ObjectKey) -> Option<Self> {
        let mut masters = context.cluster()?.control_plane_nodes().iter();
        let member = masters.position(|master| node_key(&master.name) == *key)?;
        Some(Self { member })
    }

    pub(super) fn object(&self, context: &Context<'_>) -> Option<ObjectKey> {
        Some(node_key(&self.selected(context.cluster()?)?.name))
    }

    fn selected<'c>(&self, cluster: &'c Cluster) -> Option<&'c ControlPlaneNode> {
        let nodes = cluster.control_plane_nodes();
        nodes.get(self.member % nodes.len().max(1))
    }

    fn log_caption(&self, context: &Context<'_>, cluster: &Cluster) -> String {
        let name = self.selected(cluster).map_or("", |node| &*node.name);
        format!("{} {name}", context.text("etcd-tail"))
    }
}

impl Screen for EtcdScreen {
    fn name(&self) -> ScreenName {
        ScreenName::Etcd
    }

    fn title(&self, context: &Context<'_>) -> String {
        context.text("view-etcd")
    }

    fn update(&mut self, command: &Command, _: &Context<'_>) -> Vec<Command> {
        match command {
            Command::Why => {
                vec![Command::Explain(Subject::Component {
                    component: ComponentName::Etcd,
                    node: None,
                })]
            }
            Command::Cycle => {
                self.member += 1;
                vec![Command::Handled]
            }
            _ => Vec::new(),
        }
    }

    fn view(&self, context: &Context<'_>) -> Option<Content> {
        let cluster = context.cluster()?;

        let members = cluster
            .control_plane_nodes()
            .iter()
            .map(|node| etcd::member(context, cluster, node).into());

        let mut board = Board::default();
        board.facts([etcd::quorum(context, cluster)]);
        board.table(etcd::CAPTIONS.map(|id| context.text(id)).into(), members);
        for problem in etcd::problems(context, cluster) {
            board.facts([Field::marked(problem, Meaning::Warning)]);
        }

        board.heading(context.text("etcd-servers"));
        board.list(etcd::servers(context, cluster).into_iter().map(Vec::from));
        board.heading(context.text("etcd-leases"));
        board.list(etcd::leases(context).into_iter().map(Vec::from));
        board.heading(self.log_caption(context, cluster));
        board.list(etcd::log(context, self.selected(cluster)?).into_iter().map(Vec::from));
        board.into()
    }
}
