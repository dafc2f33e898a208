//! ZooKeeper's tree of nodes, and the commands of `zkCli.sh` on it. Texts are those of version 3.4.
//!
//! **Not modelled.** Ephemeral nodes, watches and access control.

use podlab_engine::SortedMap;
use serde::{Deserialize, Serialize};

use podlab_machine::guest::format_time;

pub(crate) const PROTOCOL: &str = "zookeeper";
/// Opens a session, which takes a transaction like any write.
pub(crate) const CONNECT: &str = "connect";
/// podlab's own limit, since every change copies the whole tree to the other servers.
const BYTES_MAX: usize = 1 << 20;
/// About what a node takes beside its path and data.
const NODE_BYTES: usize = 128;
const USAGE: &str = "podlab models only: create [-s] path data, get path, set path data, ls path, stat path, delete path, deleteall path";

/// What the client prints.
pub(crate) type Response = Result<String, String>;

#[derive(Clone, Debug, Serialize, Deserialize)]
pub(crate) struct Tree {
    /// The last transaction: the epoch of its leader in the upper half, a count in the lower.
    pub(crate) zxid: u64,
    nodes: SortedMap<String, Node>,
}

/// When a node was written: the transaction, and Unix milliseconds.
type Stamp = (u64, i64);

#[derive(Clone, Debug, Default, Serialize, Deserialize)]
struct Node {
    data: String,
    created: Stamp,
    modified: Stamp,
    children_zxid: u64,
    children_version: u32,
    version: u32,
}

impl Default for Tree {
    fn default() -> Self {
        Self {
            zxid: 0,
            nodes: ["/", "/zookeeper", "/zookeeper/quota"]
                .map(|path| (path.to_owned(), Node::default()))
                .into(),
        }
    }
}

fn parent(path: &str) -> &str {
    &path[..path.rfind('/').map_or(0, |at| at.max(1))]
}

fn missing(path: &str) -> String {
    format!("Node does not exist: {path}")
}

impl Tree {
    pub(crate) fn node_count(&self) -> usize {
        self.nodes.len()
    }

    /// `None` if the command is no read.
    pub(crate) fn read(&self, words: &[&str]) -> Option<Response> {
        let ([verb @ ("ls" | "get" | "stat"), path] | [verb @ "get", "-s", path]) = *words else {
            return None;
        };
        Some(self.nodes.get(path).ok_or_else(|| missing(path)).map(|node| match verb {
            "ls" => format!("[{}]\n", self.children(path).join(", ")),
            "get" => format!("{}\n{}", node.data, self.stat(path, node)),
            _ => self.stat(path, node),
        }))
    }

    pub(crate) fn write(&mut self, words: &[&str], unix_millis: i64) -> Response {
        self.zxid = self.zxid.saturating_add(1);
        let stamp = (self.zxid, unix_millis);
        let size: usize =
            self.nodes.iter().map(|(path, node)| NODE_BYTES + path.len() + node.data.len()).sum();

        match *words {
            [CONNECT] => Ok(String::new()),
            ["create" | "set", ..] if size > BYTES_MAX => {
                Err("podlab keeps at most 1 MiB in a ZooKeeper".into())
            }
            ["create", "-e", ..] => Err("podlab does not model ephemeral nodes".into()),
            // A sequential node is numbered by how often its parent's children have changed.
            ["create", "-s", path, ref data @ ..] => {
                let number = self.nodes.get(parent(path)).map_or(0, |node| node.children_version);
                self.create(&format!("{path}{number:010}"), data, stamp)
            }
            ["create", path, ref data @ ..] => self.create(path, data, stamp),
            ["set", path, data] => {
                let node = self.nodes.get_mut(path).ok_or_else(|| missing(path))?;
                node.data = data.to_owned();
                node.modified = stamp;
                node.version = node.version.wrapping_add(1);
                Ok(self.stat(path, &self.nodes[path]))
            }
            ["delete" | "rmr" | "deleteall", "/"] => Err("Arguments are not valid : /".into()),
            ["delete", path] if !self.children(path).is_empty() => {
                Err(format!("Node not empty: {path}"))
            }
            ["delete" | "rmr" | "deleteall", path] => {
                self.nodes.remove(path).ok_or_else(|| missing(path))?;
                let below = format!("{path}/");
                self.nodes.retain(|other, _| !other.starts_with(&below));
                self.update_parent(path).map(|()| String::new())
            }
            _ => Err(USAGE.into()),
        }
    }

    fn create(&mut self, path: &str, data: &[&str], stamp: Stamp) -> Response {
        if !path.starts_with('/') {
            return Err("Path must start with / character".into());
        }
        if self.nodes.contains_key(path) {
            return Err(format!("Node already exists: {path}"));
        }

        self.update_parent(path)?;
        let data = data.first().copied().unwrap_or_default().to_owned();
        self.nodes.insert(
            path.to_owned(),
            Node {
                data,
                created: stamp,
                modified: stamp,
                children_zxid: self.zxid,
                ..Node::default()
            },
        );
        Ok(format!("Created {path}\n"))
    }

    fn update_parent(&mut self, path: &str) -> Result<(), String> {
        let node = self.nodes.get_mut(parent(path)).ok_or_else(|| missing(path))?;
        node.children_zxid = self.zxid;
        node.children_version = node.children_version.wrapping_add(1);
        Ok(())
    }

    fn children(&self, path: &str) -> Vec<&str> {
        self.nodes
            .keys()
            .filter(|other| *other != path && parent(other) == path)
            .filter_map(|other| other.rsplit('/').next())
            .collect()
    }

    fn stat(&self, path: &str, node: &Node) -> String {
        let Node { children_zxid, children_version, version, .. } = node;
        let versions = format!(
            "pZxid = {children_zxid:#x}\ncversion = {children_version}\ndataVersion = {version}\naclVersion = 0\n"
        );
        let sizes = format!(
            "ephemeralOwner = 0x0\ndataLength = {}\nnumChildren = {}\n",
            node.data.len(),
            self.children(path).len()
        );
        format_stamp('c', node.created) + &format_stamp('m', node.modified) + &versions + &sizes
    }
}

fn format_stamp(letter: char, (zxid, millis): Stamp) -> String {
    let time = format_time(millis, "%a %b %d %H:%M:%S UTC %Y");
    format!("{letter}Zxid = {zxid:#x}\n{letter}time = {time}\n")
}
