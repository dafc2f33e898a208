//! The flags that the commands read.
//!
//! `assets/helm-help.txt` says which command has which, with letters and defaults. They share one
//! struct, since most of the code that reads them serves several commands.

use podlab_engine::SimDuration;
use podlab_pflag::{Args, List, SignedDuration, Text, flags};

flags! {
    /// A flag that the running command lacks is unset.
    pub(crate) struct Flags {
        pub(crate) operands: Args,

        // Every command.
        pub(crate) debug: bool,
        pub(crate) help: bool,
        pub(crate) kube_apiserver: Text,
        pub(crate) kube_as_group: List,
        pub(crate) kube_as_user: Text,
        pub(crate) kube_ca_file: Text,
        pub(crate) kube_context: Text,
        pub(crate) kube_insecure_skip_tls_verify: bool,
        pub(crate) kube_tls_server_name: Text,
        pub(crate) kube_token: Text,
        pub(crate) kubeconfig: Text,
        pub(crate) namespace: Text,
        pub(crate) repository_cache: Text,
        pub(crate) repository_config: Text,

        // Values.
        pub(crate) set: List,
        pub(crate) set_file: List,
        pub(crate) set_json: List,
        pub(crate) set_literal: List,
        pub(crate) set_string: List,
        pub(crate) skip_schema_validation: bool,
        pub(crate) values: List,

        // Charts and repositories.
        pub(crate) app_version: Text,
        pub(crate) dependency_update: bool,
        pub(crate) destination: Text,
        pub(crate) devel: bool,
        pub(crate) force_update: bool,
        pub(crate) json: bool,
        pub(crate) merge: Text,
        pub(crate) repo: Text,
        pub(crate) skip_refresh: bool,
        pub(crate) untar: bool,
        pub(crate) untardir: Text,
        pub(crate) url: Text,
        pub(crate) version: Text,

        // Changes of a release.
        pub(crate) cascade: Text,
        pub(crate) cleanup_on_fail: bool,
        pub(crate) create_namespace: bool,
        pub(crate) description: Text,
        pub(crate) dry_run: Text,
        pub(crate) force_conflicts: bool,
        pub(crate) force_replace: bool,
        pub(crate) generate_name: bool,
        pub(crate) history_max: Option<i64>,
        pub(crate) ignore_not_found: bool,
        pub(crate) install: bool,
        pub(crate) keep_history: bool,
        pub(crate) labels: List,
        pub(crate) name_template: Text,
        pub(crate) no_hooks: bool,
        pub(crate) replace: bool,
        pub(crate) reset_then_reuse_values: bool,
        pub(crate) reset_values: bool,
        pub(crate) reuse_values: bool,
        pub(crate) rollback_on_failure: bool,
        pub(crate) server_side: Text,
        pub(crate) skip_crds: bool,
        pub(crate) take_ownership: bool,
        pub(crate) timeout: Option<SignedDuration>,
        pub(crate) wait: Text,
        pub(crate) wait_for_jobs: bool,

        // `template` and `lint`.
        pub(crate) api_versions: List,
        pub(crate) include_crds: bool,
        pub(crate) is_upgrade: bool,
        pub(crate) kube_version: Text,
        pub(crate) output_dir: Text,
        pub(crate) quiet: bool,
        pub(crate) release_name: bool,
        pub(crate) show_only: List,
        pub(crate) skip_tests: bool,
        pub(crate) strict: bool,
        pub(crate) validate: bool,
        pub(crate) with_subcharts: bool,

        // What is listed.
        pub(crate) all: bool,
        pub(crate) all_namespaces: bool,
        pub(crate) date: bool,
        pub(crate) deployed: bool,
        pub(crate) fail_on_no_result: bool,
        pub(crate) failed: bool,
        pub(crate) filter: List,
        pub(crate) max: Option<i64>,
        pub(crate) offset: Option<i64>,
        pub(crate) pending: bool,
        pub(crate) regexp: bool,
        pub(crate) reverse: bool,
        pub(crate) revision: Option<i64>,
        pub(crate) selector: Text,
        pub(crate) superseded: bool,
        pub(crate) uninstalled: bool,
        pub(crate) uninstalling: bool,
        pub(crate) versions: bool,

        // What is printed.
        pub(crate) hide_notes: bool,
        pub(crate) hide_secret: bool,
        pub(crate) jsonpath: Text,
        pub(crate) logs: bool,
        pub(crate) max_col_width: Option<u64>,
        pub(crate) no_headers: bool,
        pub(crate) output: Text,
        pub(crate) render_subchart_notes: bool,
        pub(crate) short: bool,
        pub(crate) template: Text,
        pub(crate) time_format: Text,
    }
}

impl Flags {
    /// helm takes 0 for half a minute.
    pub(crate) fn timeout(&self) -> SimDuration {
        match self.timeout {
            Some(SignedDuration::Negative) => SimDuration::ZERO,
            Some(SignedDuration::NonNegative(SimDuration::ZERO)) | None => {
                SimDuration::from_secs(30)
            }
            Some(SignedDuration::NonNegative(timeout)) => timeout,
        }
    }
}

/// The value of a flag that counts things; 0 if there is none, or if it is negative.
pub(crate) fn count(flag: Option<i64>) -> usize {
    flag.map_or(0, |count| usize::try_from(count.max(0)).unwrap_or(usize::MAX))
}
