//! Inputs on which parsers once panicked, overflowed the stack or took all memory. The targets of
//! `fuzz/` look for more.

use podlab_engine::SimDuration;
use podlab_guest_tools::Sed;
use podlab_machine::image::executable::Flavour;
use podlab_model::Quantity;
use podlab_session::script::{Dialect, Script, ScriptEvent};

/// Deep enough for the stack of a test's thread.
const DEEP: usize = 30_000;

/// The lines that a script of bash prints, errors too.
fn bash(text: &str) -> String {
    let script = Script {
        text: text.to_owned(),
        file: Some("deep.sh".to_owned()),
        arguments: Vec::new(),
        dialect: Some(Dialect::Bash),
        signals: Vec::new(),
        timeout: SimDuration::from_secs(60),
    };

    let lines = script.run().unwrap().into_iter().filter_map(|event| match event.what {
        ScriptEvent::Output(line) | ScriptEvent::Error(line) => Some(format!("{line}\n")),
        _ => None,
    });
    lines.collect()
}

#[test]
fn endless_chains_in_arithmetic_are_refused() {
    for link in ["1?", "0?1:", "a=", "1**"] {
        let output = bash(&format!("echo $(({}1))", link.repeat(DEEP)));
        assert!(output.contains("expression recursion level exceeded"), "{link}");
    }

    assert_eq!(bash("echo $((a = b = 0 ? 1 : 0 ? 2 : 2 ** 3 ** 2))"), "512\n");
}

#[test]
fn variables_that_double_the_work_of_arithmetic_are_refused() {
    let doubling = |levels| {
        bash(&format!(
            "for i in $(seq {levels}); do eval a$i=a$((i+1))+a$((i+1)); done; eval a$i=1; echo $((a1))"
        ))
    };

    assert!(doubling(35).contains("expression recursion level exceeded"));
    assert_eq!(doubling(6), "32\n");
}

#[test]
fn endless_chains_in_awk_are_refused() {
    let links = ["+1", "*1", " 1", "&&1", "||1", "~1", " in a", "|getline"];
    let script =
        links.map(|link| format!("awk 'BEGIN {{ x = 1{} }}'\n", link.repeat(DEEP / 3))).concat();
    assert_eq!(
        bash(&script),
        "awk: line 1: podlab takes 500 operators in one statement; split it\n".repeat(links.len())
    );

    let output = bash(&format!("awk 'BEGIN {{ {}1 }}'", "getline<".repeat(DEEP / 3)));
    assert!(output.contains("syntax error"), "{output}");

    let longest = "+1".repeat(500);
    assert_eq!(bash(&format!("awk 'BEGIN {{ x = 0{longest}; print x{longest} }}'")), "1000\n");
}

#[test]
fn endless_prefixes_of_commands_overflow_no_stack() {
    for prefix in ["command ", "builtin command -p "] {
        let output = bash(&format!("{}true", prefix.repeat(DEEP / 3)));
        assert!(output.contains("nested too deeply for podlab"), "{output}");
    }

    assert!(
        bash(&format!("expr {}a", "length ".repeat(DEEP)))
            .starts_with("expr: podlab reads no more")
    );
    assert_eq!(
        bash(&format!("find /etc/hosts {}-name other", "! ".repeat(DEEP + 1))),
        "/etc/hosts\n"
    );
}

/// What a script prints for one line before it has to pause, and whether it is out of memory then.
fn sed(script: &str, line: String) -> (usize, bool) {
    let mut sed = Sed::new(script, false, true, Flavour::Gnu).unwrap();
    let mut out = Vec::new();
    sed.feed_line(line, &mut out);
    (out.len(), sed.is_out_of_memory())
}

#[test]
fn one_step_of_sed_cannot_take_all_memory() {
    let line = "x".repeat(100_000);

    // 100 GB, if it were built.
    assert_eq!(sed(&format!("s/.*/{}/", "&".repeat(1_000_000)), line.clone()), (0, true));
    assert_eq!(sed(&format!(":a\na {line}\nba"), String::new()), (0, true));

    let (printed, _) = sed(":a;p;ba", line);
    assert!(printed < 10 << 20, "{printed}");
}

#[test]
fn a_quantity_that_is_multiplied_beyond_all_bounds_can_be_printed() {
    let product = Quantity::parse("-.8Ei").unwrap().times(i64::MAX);
    assert!(product.to_string().starts_with('-'));
}
