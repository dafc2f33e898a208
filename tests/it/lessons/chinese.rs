//! Lessons, exams and the app use the same Chinese word for the same thing.

use std::fs;
use std::path::Path;

/// Each rejected term, with the one to write instead.
const TERMS: [(&str, &str); 13] = [
    ("申领", "PVC"),
    ("API 伺服器", "API server"),
    ("API 服务器", "API server"),
    ("的 volume。", "的磁碟區 or 的卷"),
    ("的 volume ", "的磁碟區 or 的卷"),
    ("选择算符", "选择器"),
    ("就绪态探针", "就绪探针"),
    ("存活态探针", "存活探针"),
    ("探針", "探測"),
    ("体面终止", "优雅终止"),
    ("腾空", "排空"),
    ("定制资源", "自定义资源"),
    ("網路策略", "網路政策"),
];

fn rejected_in(path: &Path) -> Vec<String> {
    if path.is_dir() {
        let entries = fs::read_dir(path).unwrap();
        return entries.flat_map(|entry| rejected_in(&entry.unwrap().path())).collect();
    }
    if path.extension().is_none_or(|extension| extension != "yaml" && extension != "ftl") {
        return Vec::new();
    }

    let mut found = Vec::new();
    for (number, line) in (1..).zip(fs::read_to_string(path).unwrap().lines()) {
        // The reference still finds an entry by its other names.
        if line.is_ascii() || line.starts_with("  terms:") || line.starts_with("  aliases:") {
            continue;
        }
        for (rejected, term) in TERMS.iter().filter(|(rejected, _)| line.contains(rejected)) {
            found.push(format!("{}:{number}: write {term}, not {rejected}", path.display()));
        }
    }
    found
}

#[test]
fn no_text_uses_a_rejected_term() {
    let root = Path::new(env!("CARGO_MANIFEST_DIR"));
    let found = ["assets", "scenarios"].map(|folder| rejected_in(&root.join(folder))).concat();
    assert!(found.is_empty(), "{}", found.join("\n"));
}
