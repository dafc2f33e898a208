//! Broken networks in, diagnoses out.

mod gateways;
mod ingresses;
mod loads;
mod names;
mod policies;
mod requests;
mod services;
mod variations;

use std::sync::LazyLock;

use podlab_cluster::Addon;
use podlab_cluster::trace::Source;

use crate::diagnosis::lab::Lab;
use crate::diagnosis::{Subject, diagnose};

/// `pod/web` on node-2 listens on 8080, behind port 80 of `service/web`. `pod/client` is on node-1.
const WEB: &str = "
kind: Pod
apiVersion: v1
metadata: {name: web, labels: {app: web}}
spec:
  nodeName: node-2
  containers: [{name: web, image: 'podlab/web:1', ports: [{name: http, containerPort: 8080}]}]
---
kind: Service
apiVersion: v1
metadata: {name: web}
spec: {selector: {app: web}, ports: [{port: 80, targetPort: 8080}]}
---
kind: Pod
apiVersion: v1
metadata: {name: client, labels: {app: client}}
spec: {nodeName: node-1, containers: [{name: client, image: 'podlab/web:1'}]}";

fn with_web(mut lab: Lab) -> Lab {
    lab.apply(WEB);
    lab.sh("kubectl wait --for=condition=Ready pods --all --timeout=90s; sleep 3");
    lab
}

fn web() -> Lab {
    static LAB: LazyLock<Lab> = LazyLock::new(|| with_web(Lab::new()));
    LAB.clone()
}

/// With ingress-nginx, Traefik, MetalLB and CoreDNS.
fn with_addons() -> Lab {
    static LAB: LazyLock<Lab> = LazyLock::new(|| {
        let addons = [
            Addon::IngressNginx,
            Addon::GatewayApi,
            Addon::Traefik,
            Addon::Metallb,
            Addon::CoreDns,
        ];
        with_web(Lab::with(|spec| spec.addons = addons.into()))
    });
    LAB.clone()
}

impl Lab {
    /// Changes the cluster, and gives it two seconds.
    #[track_caller]
    fn after(&self, script: &str) -> Self {
        let mut lab = self.clone();
        lab.sh(&format!("{script}\nsleep 2"));
        lab
    }

    #[track_caller]
    fn after_applying(&self, manifests: &str) -> Self {
        let mut lab = self.clone();
        lab.apply(manifests);
        lab.wait(2);
        lab
    }

    /// The diagnosis of a request from `pod/client`.
    fn why_url(&self, url: &str) -> String {
        self.why_of(&from_client(url))
    }

    /// The diagnosis of the last request that this script makes in vain.
    #[track_caller]
    fn why_last(&self, script: &str) -> String {
        let mut lab = self.clone();
        let (_, output) = lab.try_sh(script);
        let request = lab.cluster.last_failed_request().unwrap_or_else(|| panic!("{output}"));
        lab.why_of(&Subject::Request { from: request.from.clone(), url: request.url.clone() })
    }

    /// The first links, before the chain goes on with another examiner.
    fn first_links(&self, subject: &Subject, count: usize) -> String {
        let links = diagnose(&self.cluster, subject).links.into_iter().take(count);
        let lines = links.map(|link| {
            format!("{}: {}\n", link.subject, crate::diagnosis::lab::english(&link.finding))
        });
        lines.collect()
    }
}

fn from_client(url: &str) -> Subject {
    Subject::Request { from: Source::Pod("default".into(), "client".into()), url: url.to_owned() }
}
