//! Values: read from files and flags, and laid over those of a chart and its subcharts.
//!
//! Source: helm's `pkg/cli/values/options.go` and `pkg/chart/common/util/coalesce.go`.

mod metaschema;
pub(crate) mod schema;
mod set;

use podlab_gotemplate::Map;
use serde_json::Value as Json;

use crate::chart::{Chart, File};
use crate::encoding::{self, Table};
use crate::error::{Context, Result, bail, error, log_line};
use crate::flags::Flags;
use crate::host::Files;
use crate::limits::{self, ValuesBudget};
use set::Style;

/// A file of values. Later documents in it override earlier ones.
pub(crate) fn read(text: &str) -> Result<Table> {
    const CONTEXT: &str = "cannot unmarshal yaml document";

    let mut values = Table::new();
    for document in encoding::read_documents(text).context(CONTEXT)? {
        overlay(
            &mut values,
            encoding::into_table(encoding::with_floats(document), Map::ANY).context(CONTEXT)?,
        );
    }
    Ok(values)
}

/// What `-f` and the `--set` flags say. Their kind decides which wins, and only then their order.
pub(crate) fn from_flags(flags: &Flags, files: &Files<'_>) -> Result<Table> {
    let mut values = Table::new();
    for name in flags.values.split() {
        let text = File::new("", &files.read_input(name)?).text();
        overlay(&mut values, read(&text).context(&format!("failed to parse {name}"))?);
    }

    for text in flags.set_json.all() {
        if text.trim_start().starts_with('{') {
            let Ok(Json::Object(table)) = encoding::read_json(text) else {
                bail!("failed parsing --set-json data JSON: {text}")
            };
            overlay(&mut values, table);
        } else {
            set::apply(text, &mut values, Style::Json)
                .map_err(|_| error(format!("failed parsing --set-json data {text}")))?;
        }
    }

    for (flag, texts, style) in [
        ("set", &flags.set, Style::Typed),
        ("set-string", &flags.set_string, Style::Text),
        ("set-file", &flags.set_file, Style::File(files)),
        ("set-literal", &flags.set_literal, Style::Literal),
    ] {
        for text in texts.all() {
            set::apply(text, &mut values, style)
                .context(&format!("failed parsing --{flag} data"))?;
        }
    }
    Ok(values)
}

fn overlay(base: &mut Table, over: Table) {
    for (key, value) in over {
        match (base.get_mut(&key), value) {
            (Some(Json::Object(base)), Json::Object(over)) => overlay(base, over),
            (_, value) => drop(base.insert(key, value)),
        }
    }
}

/// What a `null` over a default does.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Nulls {
    /// It removes the key.
    Remove,
    /// It stays, to remove a key later.
    Keep,
}

/// Fills values with defaults.
pub(crate) struct Coalescer {
    nulls: Nulls,
    /// Warnings about a table that meets something else.
    pub(crate) log: String,
    /// Every subchart gets a copy of the globals.
    budget: ValuesBudget,
}

impl Coalescer {
    pub(crate) fn new(nulls: Nulls) -> Self {
        Self { nulls, log: String::new(), budget: ValuesBudget::default() }
    }

    /// `values` with the defaults of a chart, and of each subchart under its name.
    pub(crate) fn chart(&mut self, chart: &Chart, mut values: Table) -> Result<Table> {
        self.fill(chart, &mut values, chart.name())?;
        Ok(values)
    }

    fn warn(&mut self, message: &str) {
        self.log += &log_line("INFO", message, &[]);
    }

    fn fill(&mut self, chart: &Chart, values: &mut Table, path: &str) -> Result<()> {
        for (key, default) in chart.values.clone() {
            let is_subchart = chart.subcharts.iter().any(|subchart| subchart.name() == key);
            self.fill_key(values, key, default, path, is_subchart);
        }

        let globals = values.get("global").cloned().unwrap_or_else(|| Table::new().into());
        for subchart in &chart.subcharts {
            let name = subchart.name();
            let own = match values.entry(name).or_insert_with(|| Table::new().into()) {
                Json::Object(own) => own,
                other => {
                    let shown =
                        podlab_gotemplate::format::printf("%t", &[encoding::to_value(other)])
                            .map_err(error)?;
                    bail!("type mismatch on {name}: {shown}")
                }
            };

            self.budget.spend(limits::value_bytes(&globals))?;
            self.pass_globals(&globals, own, path);
            self.fill(subchart, own, &format!("{path}.{name}"))?;
        }
        Ok(())
    }

    fn fill_key(
        &mut self,
        values: &mut Table,
        key: String,
        mut default: Json,
        path: &str,
        is_subchart: bool,
    ) {
        let removes = self.nulls == Nulls::Remove;
        match (values.get_mut(&key), &mut default) {
            (Some(Json::Null), _) if removes => drop(values.remove(&key)),
            (Some(Json::Object(given)), Json::Object(defaults)) => {
                // A null for a subchart has to reach that chart's own defaults.
                let nulls = if is_subchart { Nulls::Keep } else { self.nulls };
                if nulls == Nulls::Remove {
                    drop_nulls(defaults);
                }
                self.tables_with(nulls, given, std::mem::take(defaults), &format!("{path}.{key}"));
            }
            (Some(Json::Object(_)), other) if !other.is_null() => {
                self.warn(&format!("warning: skipped value for {path}.{key}: Not a table."))
            }
            (Some(_), _) => {}
            (None, Json::Null) if removes => {}
            (None, _) => {
                if let Some(table) = default.as_object_mut().filter(|_| removes) {
                    drop_nulls(table);
                }
                values.insert(key, default);
            }
        }
    }

    /// The globals of a parent win over those of its subchart.
    fn pass_globals(&mut self, globals: &Json, values: &mut Table, path: &str) {
        let Json::Object(globals) = globals else {
            return self.warn("warning: skipping globals because source global is not a table.");
        };
        let Json::Object(own) = values.entry("global").or_insert_with(|| Table::new().into())
        else {
            return self
                .warn("warning: skipping globals because destination global is not a table.");
        };

        for (key, value) in globals {
            match (own.get_mut(key), value.clone()) {
                (Some(Json::Object(old)), Json::Object(new)) => {
                    let defaults = std::mem::replace(old, new);
                    self.tables_with(Nulls::Keep, old, defaults, &format!("{path}.{key}"));
                }
                (Some(_), Json::Object(_)) => self.warn(&format!(
                    "Conflict: cannot merge map onto non-map for {key:?}. Skipping."
                )),
                (Some(Json::Object(_)), _) => self.warn(&format!("key {key} is table. Skipping")),
                (_, new) => drop(own.insert(key.clone(), new)),
            }
        }
    }

    /// Adds to `values` what only `defaults` has.
    pub(crate) fn tables(&mut self, values: &mut Table, defaults: Table, path: &str) {
        self.tables_with(self.nulls, values, defaults, path);
    }

    fn tables_with(&mut self, nulls: Nulls, values: &mut Table, defaults: Table, path: &str) {
        for (key, default) in defaults {
            let path = if path.is_empty() { key.clone() } else { format!("{path}.{key}") };
            match (values.get_mut(&key), default) {
                (None, default) => drop(values.insert(key, default)),
                (Some(_), Json::Null) => {}
                (Some(Json::Null), _) if nulls == Nulls::Remove => drop(values.remove(&key)),
                (Some(Json::Null), _) => {}
                (Some(Json::Object(given)), Json::Object(defaults)) => {
                    self.tables_with(nulls, given, defaults, &path)
                }
                (Some(_), table @ Json::Object(_)) => {
                    self.warn(&format!(
                        "warning: cannot overwrite table with non table for {path} ({})",
                        go_print(&table)
                    ));
                }
                (Some(Json::Object(_)), other) => {
                    self.warn(&format!(
                        "warning: destination for {path} is a table. Ignoring non-table value ({})",
                        go_print(&other)
                    ));
                }
                (Some(_), _) => {}
            }
        }
    }
}

fn go_print(value: &Json) -> String {
    podlab_gotemplate::format::display(&encoding::to_value(value))
        .unwrap_or_else(|limit| limit.to_string())
}

fn drop_nulls(table: &mut Table) {
    table.retain(|_, value| !value.is_null());
    table.values_mut().filter_map(Json::as_object_mut).for_each(drop_nulls);
}
