//! The options that the commands read. `assets/docker.txt` says which command of which tool has
//! which, and with what letter. Those with `_` ask for what happens anyway.

use podlab_pflag::{List, Text, flags};

flags! {
    /// An option that the running command lacks is unset.
    #[derive(Clone, Debug)]
    pub(crate) struct Flags {
        pub(crate) build: BuildFlags,
        pub(crate) run: RunFlags,
        pub(crate) all: bool,
        pub(crate) all_tags: bool,
        pub(crate) digestfile: Text,
        pub(crate) digests: bool,
        pub(crate) filter: List,
        pub(crate) follow: bool,
        pub(crate) force: bool,
        pub(crate) format: Text,
        pub(crate) input: Text,
        pub(crate) interactive: bool,
        pub(crate) latest: bool,
        pub(crate) multi_image_archive: bool,
        pub(crate) no_trunc: bool,
        pub(crate) noheading: bool,
        pub(crate) output: Text,
        pub(crate) quiet: bool,
        pub(crate) signal: Text,
        pub(crate) tail: Text,
        pub(crate) time: Option<i64>,
        pub(crate) timeout: Option<i64>,
        pub(crate) timestamps: bool,
        _tls_verify: bool,
        pub(crate) tty: bool,
        pub(crate) r#type: Text,
    }
}

flags! {
    #[derive(Clone, Debug)]
    pub(crate) struct BuildFlags {
        pub(crate) build_arg: List,
        pub(crate) file: Text,
        pub(crate) iidfile: Text,
        pub(crate) label: List,
        _load: bool,
        pub(crate) no_cache: bool,
        pub(crate) platform: Text,
        pub(crate) progress: Text,
        pub(crate) pull: bool,
        pub(crate) push: bool,
        pub(crate) secret: List,
        pub(crate) tag: List,
        pub(crate) target: Text,
    }
}

flags! {
    #[derive(Clone, Debug)]
    pub(crate) struct RunFlags {
        pub(crate) detach: bool,
        pub(crate) entrypoint: Text,
        pub(crate) env: List,
        pub(crate) env_file: List,
        pub(crate) hostname: Text,
        pub(crate) memory: Text,
        pub(crate) name: Text,
        pub(crate) publish: List,
        pub(crate) pull: Text,
        pub(crate) read_only: bool,
        pub(crate) replace: bool,
        pub(crate) rm: bool,
        pub(crate) stop_signal: Text,
        pub(crate) stop_timeout: Option<i64>,
        pub(crate) user: Text,
        pub(crate) volume: List,
        pub(crate) workdir: Text,
    }
}
