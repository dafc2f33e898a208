//! Tests of filters without a machine around them.

use podlab_machine::image::executable::Flavour;

use super::*;

/// The output and the exit code of a command line.
fn run<F: Filter>(line: &str, input: &str) -> (String, i32) {
    let argv: Vec<String> = line.split(' ').map(str::to_owned).collect();
    let mut filter = F::parse(&mut Invocation::new(&argv, Flavour::Busybox)).unwrap();
    let mut out = Vec::new();

    filter.on_open(None, &mut out);
    if filter.profile().takes_bytes {
        filter.on_input(input.as_bytes(), &mut out);
    } else {
        for line in input.lines() {
            if filter.on_input(line.as_bytes(), &mut out) == Demand::Enough {
                break;
            }
        }
    }

    let code = filter.on_end(&mut out);
    (String::from_utf8_lossy(&out).into_owned(), code)
}

#[test]
fn filters_do_what_their_names_say() {
    assert_eq!(run::<head::Head>("head -n 2", "a\nb\nc\n"), ("a\nb\n".into(), 0));
    assert_eq!(run::<tail::Tail>("tail -1", "a\nb\nc\n"), ("c\n".into(), 0));
    assert_eq!(run::<grep::Grep>("grep -c b", "a\nb\nb\n"), ("2\n".into(), 0));
    assert_eq!(run::<grep::Grep>("grep x", "a\n").1, 1);
    assert_eq!(run::<wc::Wc>("wc -l", "a\nb\n"), ("2\n".into(), 0));
    assert_eq!(run::<super::base64::Base64>("base64", "tulip"), ("dHVsaXA=\n".into(), 0));
    assert_eq!(run::<super::base64::Base64>("base64 -d", "dHVsaXAK\n"), ("tulip\n".into(), 0));
    assert_eq!(run::<super::base64::Base64>("base64 -d", "not base64").1, 1);
    let hi = "8f434346648f6b96df89dda901c5176b10a6d83961dd3c1ac88b59b2dc327aa4  -\n";
    assert_eq!(run::<checksum::Checksum>("sha256sum", "hi"), (hi.into(), 0));
    assert_eq!(run::<sort::Sort>("sort -rn", "2\n10\n1\n"), ("10\n2\n1\n".into(), 0));
    assert_eq!(run::<cut::Cut>("cut -d: -f2", "a:b:c\n"), ("b\n".into(), 0));
    assert_eq!(run::<tr::Tr>("tr a-z A-Z", "abc\n"), ("ABC\n".into(), 0));
    assert_eq!(run::<sed::Sed>("sed s/a/<&>/g", "aba\n"), ("<a>b<a>\n".into(), 0));
    assert_eq!(run::<uniq::Uniq>("uniq -c", "a\na\nb\n"), ("      2 a\n      1 b\n".into(), 0));
}
