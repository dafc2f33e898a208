//! `rewrite`, `if`, `set`, `break`, `return` and `map`. Source:
//! nginx.org/en/docs/http/ngx_http_rewrite_module.html.

use podlab_machine::cri::HttpResponse;
use podlab_machine::fs::Errno;
use podlab_machine::guest::GuestContext;
use podlab_machine::http::split_target;

use super::route::{Detour, Route, error_page, last_arg};
use super::syntax::Directive;

/// Why the directives of a block were not run to their end.
pub(super) enum Stop {
    Last,
    Break,
    Leave(Detour),
}

/// The words between the parentheses of an `if`.
pub(super) fn condition(directive: &Directive) -> Result<Vec<&str>, String> {
    let mut words: Vec<&str> = directive.args.iter().map(String::as_str).collect();

    // A parenthesis may be a word of its own, or stick to its neighbour.
    let first = words.remove(0);
    let after_open = first.strip_prefix('(').ok_or_else(|| invalid(first))?;
    if !after_open.is_empty() {
        words.insert(0, after_open);
    }
    let last = words.pop().unwrap_or(first);
    let before_close = last.strip_suffix(')').ok_or_else(|| invalid(last))?;
    if !before_close.is_empty() {
        words.push(before_close);
    }

    match words[..] {
        [name] | [name, "=" | "!=" | "~" | "~*" | "!~" | "!~*", _] if name.starts_with('$') => {
            Ok(words)
        }
        [name, other, _] if name.starts_with('$') => {
            Err(format!("unexpected \"{other}\" in condition"))
        }
        ["-f" | "-d" | "-e" | "!-f" | "!-d" | "!-e", _] => Ok(words),
        _ => Err(invalid(words.first().unwrap_or(&first))),
    }
}

fn invalid(word: &str) -> String {
    format!("invalid condition \"{word}\"")
}

/// Operator and pattern of a key of a `map`, if it is a regular expression.
pub(super) fn map_pattern(key: &str) -> Option<(&str, &str)> {
    ["~*", "~"].into_iter().find_map(|operator| Some((operator, key.strip_prefix(operator)?)))
}

impl<'a> Route<'a> {
    /// Returns whether the path has changed.
    pub(super) fn run_block(
        &mut self,
        block: &'a Directive,
        ctx: &mut GuestContext<'_, '_>,
    ) -> Result<bool, Stop> {
        let mut has_changed = false;
        for directive in block.children() {
            match directive.name.as_str() {
                "break" => return Err(Stop::Break),
                "return" => return Err(Stop::Leave(self.returned(directive, ctx))),
                "set" => self.assign(directive.arg(0), directive.arg(1), ctx),
                "if" if self.holds(directive, ctx) => {
                    self.scopes.push(directive);
                    has_changed |= self.run_block(directive, ctx)?;
                }
                "rewrite" if self.capture("~", directive.arg(0), &self.state.uri.clone()) => {
                    self.rewrite(directive, ctx)?;
                    has_changed = true;
                }
                _ => {}
            }
        }
        Ok(has_changed)
    }

    /// Sets the variables of all `map`s. nginx does so when one is read; here it happens at the
    /// start of a request, in the order of the file.
    pub(super) fn evaluate_maps(&mut self, ctx: &GuestContext<'_, '_>) {
        let http = self.scopes[0];
        for map in http.all("map") {
            let key = self.expand(map.arg(0), ctx);

            // An exact key wins over the patterns, and those over `default`.
            let mut entries = map.children().iter();
            let exact = entries.clone().find(|entry| entry.name.eq_ignore_ascii_case(&key));
            let found = exact.or_else(|| {
                entries.find(|entry| {
                    map_pattern(&entry.name)
                        .is_some_and(|(operator, pattern)| self.capture(operator, pattern, &key))
                })
            });
            let value = found.or(map.get("default")).map_or("", |entry| entry.arg(0));
            self.assign(map.arg(1), value, ctx);
        }
    }

    fn assign(&mut self, name: &str, value: &str, ctx: &GuestContext<'_, '_>) {
        self.state
            .variables
            .insert(name.trim_start_matches('$').to_owned(), self.expand(value, ctx));
    }

    /// Whether the pattern matches; its groups then become variables.
    pub(super) fn capture(&mut self, operator: &str, pattern: &str, text: &str) -> bool {
        let Some(pattern) = self.config.pattern(operator, pattern) else { return false };
        let Some(groups) = pattern.captures(text) else { return false };
        for (number, (name, group)) in pattern.capture_names().zip(groups.iter()).enumerate() {
            let value = group.map_or("", |group| group.as_str());
            if let Some(name) = name {
                self.state.variables.insert(name.to_owned(), value.to_owned());
            }
            self.state.variables.insert(number.to_string(), value.to_owned());
        }
        true
    }

    fn holds(&mut self, directive: &Directive, ctx: &mut GuestContext<'_, '_>) -> bool {
        match condition(directive).expect("the configuration has been checked")[..] {
            [name] => !["", "0"].contains(&self.expand(name, ctx).as_str()),
            [name, operator @ ("=" | "!="), value] => {
                (self.expand(name, ctx) == self.expand(value, ctx)) == (operator == "=")
            }
            [name, operator, pattern] => {
                self.capture(operator, pattern, &self.expand(name, ctx))
                    != operator.starts_with('!')
            }
            [test, file] => {
                let found =
                    (test.trim_start_matches('!'), self.probe(&self.expand(file, ctx), ctx));
                matches!(found, ("-f" | "-e", Ok(())) | ("-d" | "-e", Err(Errno::IsDirectory)))
                    != test.starts_with('!')
            }
            _ => unreachable!("a condition has one to three words"),
        }
    }

    fn rewrite(&mut self, directive: &Directive, ctx: &GuestContext<'_, '_>) -> Result<(), Stop> {
        let target = self.expand(directive.arg(1).trim_end_matches('?'), ctx);
        let (path, query) = split_target(&target);

        // The old query is appended to the new one, unless the target ends in `?`.
        let kept = if directive.arg(1).ends_with('?') { "" } else { &self.state.query };
        self.state.query = format!("{query}&{kept}").trim_matches('&').to_owned();
        self.state.uri = path.to_owned();
        self.state.is_rewritten = true;

        let is_absolute = path.starts_with("http://") || path.starts_with("https://");
        let status = match directive.arg(2) {
            "permanent" => 301,
            flag if flag == "redirect" || is_absolute => 302,
            "last" => return Err(Stop::Last),
            "break" => return Err(Stop::Break),
            _ => return Ok(()),
        };
        Err(Stop::Leave(self.redirect(status, &self.expand("$uri$is_args$args", ctx), ctx)))
    }

    fn returned(&self, directive: &Directive, ctx: &GuestContext<'_, '_>) -> Detour {
        let text = self.expand(last_arg(directive), ctx);
        // `return URL` has no status, and means 302.
        match directive.arg(0).parse().unwrap_or(302) {
            status @ (301..=303 | 307 | 308) => self.redirect(status, &text, ctx),
            status if directive.args.len() == 2 => {
                Detour::Respond(HttpResponse::text(status, text))
            }
            status @ ..400 => Detour::Respond(HttpResponse::text(status, "")),
            status => Detour::Error(status),
        }
    }

    fn is_off(&self, name: &'static str) -> bool {
        self.inherited(name).any(|directive| directive.arg(0) == "off")
    }

    /// nginx names its own port, which is wrong behind a Service with another one.
    fn redirect(&self, status: u16, target: &str, ctx: &GuestContext<'_, '_>) -> Detour {
        let origin = match self.request.port {
            _ if !target.starts_with('/')
                || self.is_off("absolute_redirect")
                || self.request.header("host").is_none() =>
            {
                ""
            }
            port if port == 80 || port == 443 || self.is_off("port_in_redirect") => {
                "$scheme://$host"
            }
            _ => "$scheme://$host:$server_port",
        };
        Detour::Respond(
            error_page(status).with_header("Location", &(self.expand(origin, ctx) + target)),
        )
    }
}
