//! Replays commands, and compares with what the real programs printed.

use super::bench::Bench;

const FILES: &[(&str, &str)] =
    &[("pods.json", include_str!("pods.json")), ("shop.yaml", include_str!("shop.yaml"))];
const JQ: &str = include_str!("jq_recording.txt");
const YQ: &str = include_str!("yq_recording.txt");

/// Splits at spaces outside of single quotes.
fn words(line: &str) -> Vec<String> {
    let mut words = Vec::new();
    for (index, part) in line.split('\'').enumerate() {
        if index % 2 == 1 {
            words.push(part.to_owned());
        } else {
            words.extend(part.split_whitespace().map(str::to_owned));
        }
    }
    words
}

/// Runs a command line, which may end in `<<< 'input'`.
fn run(mut argv: Vec<String>) -> String {
    let input = argv.iter().position(|word| word == "<<<").and_then(|at| argv.drain(at..).nth(1));
    let mut bench =
        Bench::with_input(&input.map_or_else(String::new, |it| it.replace("\\n", "\n") + "\n"));
    bench.variables.push(("COUNT".into(), "3".into()));
    bench.files.extend(FILES.iter().map(|(name, text)| ((*name).into(), (*text).into())));
    bench.work_max = Some(100_000);

    let mut transcript = bench.run(&argv);
    for ((name, before), (_, after)) in FILES.iter().zip(&bench.files) {
        if before.as_bytes() != after {
            transcript += &format!("[{name}]\n{}", String::from_utf8_lossy(after));
        }
    }
    transcript.replace('\x1b', "^[")
}

/// The command lines of a recording, each with the lines that it printed.
fn cases(recording: &str) -> impl Iterator<Item = (&str, Vec<&str>)> {
    recording.split("\n$ ").skip(1).map(|case| {
        let mut lines = case.split('\n').map(str::trim_end);
        (lines.next().unwrap(), lines.collect())
    })
}

fn replay(recording: &str) {
    for (command, expected) in cases(recording.trim_end()) {
        let transcript = run(words(command));
        assert_eq!(
            transcript.lines().map(str::trim_end).collect::<Vec<_>>(),
            expected,
            "{command}"
        );
    }
}

#[test]
fn jq_prints_what_the_real_one_printed() {
    replay(JQ);
}

#[test]
fn yq_prints_what_the_real_one_printed() {
    replay(YQ);
}

#[test]
fn every_builtin_of_jq_takes_every_kind_of_value() {
    let builtins = Bench::default().run(&["jq", "-nr", "builtins[]"]);
    assert_eq!(builtins.lines().count(), 218, "jq 1.7.1 has so many");

    for builtin in builtins.lines().filter(|it| !it.starts_with("halt")) {
        let (name, arity) = builtin.split_once('/').unwrap();
        let arguments = vec!["$b"; arity.parse().unwrap()].join(";");
        let call =
            if arguments.is_empty() { name.to_owned() } else { format!("{name}({arguments})") };
        let filter =
            format!(r#"[null, -1, "é", [[0]], {{a: 1}}] | .[] as $b | .[] | limit(2; {call})?"#);

        let mut bench = Bench::default();
        bench.work_max = Some(20_000);
        let transcript = bench.run(&["jq", "-nc", &filter]);
        assert!(!transcript.contains("compile error"), "{transcript}");
    }
}

/// Cuts a piece out of one word of each recorded command, and puts a piece of another in its place.
#[test]
fn no_damaged_command_panics() {
    let commands: Vec<&str> = cases(JQ).chain(cases(YQ)).map(|(command, _)| command).collect();
    let mut state = 1_u64;
    let mut below = |bound: usize| {
        state = state.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1);
        (state >> 33) as usize % bound
    };

    for command in commands.iter().cycle().take(2_000) {
        let mut argv = words(command);
        let longest = argv.iter_mut().skip(1).max_by_key(|word| word.len()).unwrap();
        let other = commands[below(commands.len())].chars().skip(below(60)).take(below(12));

        let mut characters: Vec<char> = longest.chars().collect();
        let start = below(characters.len());
        characters.splice(start..characters.len().min(start + below(6)), other);
        *longest = characters.into_iter().collect();
        run(argv);
    }
}
