//! The texts of the findings, in Fluent's syntax.

/// The texts of one examiner.
#[derive(Clone, Copy, Debug)]
pub struct Texts {
    pub english: &'static str,
    pub traditional_chinese: &'static str,
    pub simplified_chinese: &'static str,
}

macro_rules! texts {
    ($($name:literal),*) => {
        [$(Texts {
            english: include_str!(concat!("../../../../assets/locales/why/en/", $name, ".ftl")),
            traditional_chinese:
                include_str!(concat!("../../../../assets/locales/why/zh-Hant/", $name, ".ftl")),
            simplified_chinese:
                include_str!(concat!("../../../../assets/locales/why/zh-Hans/", $name, ".ftl")),
        }),*]
    };
}

/// Every id of a [`Message`](super::Message) is in one of these.
pub const TEXTS: &[Texts] = &texts!(
    "general", "pod", "workload", "refusal", "network", "storage", "node", "setup", "manifest"
);
