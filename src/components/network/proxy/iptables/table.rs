//! An iptables table, in the three forms in which iptables 1.8 prints it. Packets are not counted.

use podlab_engine::SortedMap;

const ANYWHERE: &str = "0.0.0.0/0";

/// A rule, kept as text in the two spellings of iptables.
#[derive(Clone, Debug, Default)]
pub(super) struct Rule {
    target: String,
    /// The range, and whether the match is inverted.
    source: Option<(String, bool)>,
    destination: Option<String>,
    protocol: Option<String>,
    /// Matches and options of the target, as they are saved.
    matches: String,
    options: String,
    /// Both, as `-L` prints them.
    listed: String,
}

impl Rule {
    pub(super) fn jump(target: &str) -> Self {
        Self { target: target.to_owned(), ..Self::default() }
    }

    pub(super) fn source(self, range: &str) -> Self {
        Self { source: Some((range.to_owned(), false)), ..self }
    }

    pub(super) fn source_outside(self, range: &str) -> Self {
        Self { source: Some((range.to_owned(), true)), ..self }
    }

    pub(super) fn destination(self, ip: std::net::IpAddr) -> Self {
        Self { destination: Some(format!("{ip}/32")), ..self }
    }

    pub(super) fn comment(self, text: &str) -> Self {
        self.matching(&format!("comment --comment \"{text}\""), &format!("/* {text} */"))
    }

    pub(super) fn protocol(mut self, protocol: &str, port: Option<u16>) -> Self {
        let name = protocol.to_lowercase();
        self.protocol = Some(name.clone());
        match port {
            Some(port) => {
                self.matching(&format!("{name} --dport {port}"), &format!("{name} dpt:{port}"))
            }
            None => self.matching(&name, &name),
        }
    }

    /// Matches if the address on `side` (`src` or `dst`) is one of the node's own.
    pub(super) fn local(self, side: &str) -> Self {
        self.matching(
            &format!("addrtype --{side}-type LOCAL"),
            &format!("ADDRTYPE match {side}-type LOCAL"),
        )
    }

    /// Adds a match module, in its saved and its listed spelling.
    pub(super) fn matching(mut self, saved: &str, listed: &str) -> Self {
        self.matches += &format!(" -m {saved}");
        self.listed += &format!(" {listed}");
        self
    }

    /// Adds an option of the target, in its saved and its listed spelling.
    pub(super) fn option(mut self, saved: &str, listed: &str) -> Self {
        self.options += &format!(" {saved}");
        self.listed += &format!(" {listed}");
        self
    }

    fn saved(&self, chain: &str) -> String {
        let mut text = format!("-A {chain}");
        text.extend(
            self.source
                .iter()
                .map(|(range, not)| format!("{} -s {range}", if *not { " !" } else { "" })),
        );
        text.extend(self.destination.iter().map(|range| format!(" -d {range}")));
        text.extend(self.protocol.iter().map(|name| format!(" -p {name}")));
        format!("{text}{} -j {}{}\n", self.matches, self.target, self.options)
    }

    fn listed(&self) -> String {
        let (source, not) =
            self.source.as_ref().map_or((ANYWHERE, false), |(range, not)| (range, *not));
        // `-L` prints a single address without its prefix length.
        let [source, destination] = [source, self.destination.as_deref().unwrap_or(ANYWHERE)]
            .map(|range| range.trim_end_matches("/32"));
        let protocol = self.protocol.as_deref().unwrap_or("all");
        let not = if not { '!' } else { ' ' };
        format!(
            "{:<9}  {protocol:<4} -- {not}{source:<20} {destination:<20}{}\n",
            self.target, self.listed
        )
    }
}

#[derive(Clone, Debug)]
pub struct Table {
    pub name: &'static str,
    built_in: &'static [&'static str],
    rules: SortedMap<String, Vec<Rule>>,
    /// How many rules jump to each chain.
    references: SortedMap<String, usize>,
}

impl Table {
    pub(super) fn new(name: &'static str, built_in: &'static [&'static str]) -> Self {
        let rules = built_in.iter().map(|chain| ((*chain).to_owned(), Vec::new())).collect();
        Self { name, built_in, rules, references: SortedMap::new() }
    }

    /// Also creates the chain, and the one that the rule jumps to.
    pub(super) fn append(&mut self, chain: &str, rule: Rule) {
        // Other targets, such as `DNAT` and `REJECT`, are built in and have no chain.
        if rule.target.starts_with("KUBE-") {
            self.rules.entry(rule.target.clone()).or_default();
            *self.references.entry(rule.target.clone()).or_default() += 1;
        }
        self.rules.entry(chain.to_owned()).or_default().push(rule);
    }

    #[must_use]
    pub fn has_chain(&self, name: &str) -> bool {
        self.rules.contains_key(name)
    }

    /// The names, each with whether the chain is built in; those come first.
    fn chains<'a>(&'a self, only: Option<&'a str>) -> impl Iterator<Item = (&'a str, bool)> {
        let own = self
            .rules
            .keys()
            .map(|name| (name.as_str(), false))
            .filter(|(name, _)| !self.built_in.contains(name));
        let all = self.built_in.iter().map(|name| (*name, true)).chain(own);
        all.filter(move |(name, _)| only.is_none_or(|only| only == *name))
    }

    fn saved_rules(&self, only: Option<&str>) -> String {
        self.chains(only)
            .flat_map(|(name, _)| self.rules[name].iter().map(move |rule| rule.saved(name)))
            .collect()
    }

    /// `iptables-save`
    #[must_use]
    pub fn save(&self) -> String {
        let mut chains = String::new();
        for (name, is_built_in) in self.chains(None) {
            let policy = if is_built_in { "ACCEPT" } else { "-" };
            chains += &format!(":{name} {policy} [0:0]\n");
        }
        format!("*{}\n{chains}{}COMMIT\n", self.name, self.saved_rules(None))
    }

    /// `iptables -S [CHAIN]`
    #[must_use]
    pub fn list_rules(&self, only: Option<&str>) -> String {
        let mut text = String::new();
        for (name, is_built_in) in self.chains(only) {
            text +=
                &if is_built_in { format!("-P {name} ACCEPT\n") } else { format!("-N {name}\n") };
        }
        text + &self.saved_rules(only)
    }

    /// `iptables -nL [CHAIN]`
    #[must_use]
    pub fn list(&self, only: Option<&str>) -> String {
        let chains = self.chains(only).map(|(name, is_built_in)| {
            let references = self.references.get(name).unwrap_or(&0);
            let about = if is_built_in { "policy ACCEPT".to_owned() } else { format!("{references} references") };
            let rules: String = self.rules[name].iter().map(Rule::listed).collect();
            format!("Chain {name} ({about})\ntarget     prot opt source               destination\n{rules}")
        });
        chains.collect::<Vec<_>>().join("\n")
    }
}
