//! `file`: tells the kinds of data that occur on podlab's machines. Judged by file 5.44.

use podlab_guest_common::gzip::is_gzip;
use podlab_machine::fs::view::NodeRef;
use podlab_machine::fs::{Content, Errno, File, View, content};
use podlab_machine::guest::{Context, Pace};
use podlab_model::limits::FILE_BYTES;

use crate::paced::{EachOperand, Planned};
use crate::usage::CommandLine;

/// How much of a file is looked at: all that can be stored of it.
const EXAMINED_BYTES: usize = FILE_BYTES as usize;
/// A line that is longer is worth a remark.
const LONG_LINE: usize = 300;
/// Where the header of a tar archive names its format.
const TAR_MAGIC_OFFSET: usize = 257;

pub(crate) fn plan(context: &mut Context<'_, '_>) -> Planned<EachOperand> {
    let line = CommandLine::of(context);
    let Some(width) = line.operands.iter().map(|name| name.len() + 1).max() else {
        context.err.extend(b"Usage: file [OPTION]... FILE...\n");
        return Err(1);
    };

    Ok(EachOperand::new(&line.operands.clone(), move |name, context, pace| {
        let path = context.path(name);
        let kind = context.view().and_then(|view| describe(&path, line.has("-L"), &view, pace));
        // That a file is missing is an answer too, and no failure.
        let kind = kind.unwrap_or_else(|error| format!("cannot open `{name}' ({error})"));
        if !line.has("-b") {
            context.print(&format!("{name}:{}", " ".repeat(width - name.len())));
        }
        context.print_line(&kind);
        0
    }))
}

fn describe(
    path: &str,
    follows_links: bool,
    view: &View<'_>,
    pace: &mut Pace,
) -> Result<String, Errno> {
    let own = view.resolve_link(path)?;
    let node = view.node_at(&own).filter(|_| !follows_links).map_or_else(|| view.find(path), Ok)?;
    Ok(match node {
        NodeRef::Directory(_) => "directory".to_owned(),
        NodeRef::Link(target) if view.find(path).is_ok() => format!("symbolic link to {target}"),
        NodeRef::Link(target) => format!("broken symbolic link to {target}"),
        NodeRef::File(file) if file.meta.is_device() => "character special".to_owned(),
        NodeRef::File(File { content: Content::Executable(_), .. }) => {
            "ELF 64-bit LSB executable, x86-64, version 1 (SYSV)".to_owned()
        }
        NodeRef::File(file) if file.is_empty() => "empty".to_owned(),
        NodeRef::File(_) => {
            let start = content::part(content::open(view, path)?, 0, EXAMINED_BYTES);
            pace.count_bytes(start.len());
            describe_bytes(&start)
        }
    })
}

fn describe_bytes(bytes: &[u8]) -> String {
    if is_gzip(bytes) {
        return "gzip compressed data".to_owned();
    }
    if bytes.get(TAR_MAGIC_OFFSET..).is_some_and(|rest| rest.starts_with(b"ustar")) {
        return "POSIX tar archive".to_owned();
    }

    let text = std::str::from_utf8(bytes).ok().filter(|text| {
        !text.is_empty()
            && !text.contains(|c: char| c < ' ' && !"\x07\x08\t\n\x0c\r\x1b".contains(c))
    });
    let Some(text) = text else { return "data".to_owned() };

    match text.lines().next().unwrap_or_default() {
        "-----BEGIN CERTIFICATE-----" => "PEM certificate".to_owned(),
        "-----BEGIN CERTIFICATE REQUEST-----" => "PEM certificate request".to_owned(),
        "-----BEGIN RSA PRIVATE KEY-----" => "PEM RSA private key".to_owned(),
        "-----BEGIN EC PRIVATE KEY-----" => "PEM EC private key".to_owned(),
        "#!/bin/sh" => format!("POSIX shell script, {}", describe_text(text, " executable")),
        "#!/bin/bash" | "#!/usr/bin/bash" | "#!/usr/bin/env bash" => {
            format!("Bourne-Again shell script, {}", describe_text(text, " executable"))
        }
        _ if is_json(text) => "JSON text data".to_owned(),
        _ => describe_text(text, ""),
    }
}

fn is_json(text: &str) -> bool {
    text.trim_start().starts_with(['{', '['])
        && serde_json::from_str::<serde_json::Value>(text).is_ok()
}

fn describe_text(text: &str, remark: &str) -> String {
    let encoding = match (text.is_ascii(), text.starts_with('\u{feff}')) {
        (true, _) => "ASCII text",
        (false, false) => "Unicode text, UTF-8 text",
        (false, true) => "Unicode text, UTF-8 (with BOM) text",
    };
    let mut description = format!("{encoding}{remark}");

    let longest = text.lines().map(|line| line.chars().count()).max().unwrap_or(0);
    if longest > LONG_LINE {
        description += &format!(", with very long lines ({longest})");
    }
    description += match (text.matches('\n').count(), text.matches("\r\n").count()) {
        (0, _) => ", with no line terminators",
        (_, 0) => "",
        (all, with_return) if all == with_return => ", with CRLF line terminators",
        _ => ", with CRLF, LF line terminators",
    };
    if text.contains('\x1b') {
        description += ", with escape sequences";
    }
    description
}
