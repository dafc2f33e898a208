//! Fits the output of a command to a width. A table that is too wide keeps its columns: they move
//! closer together, those with nothing but `<none>` go, and the rest continue in a second table.

use podlab_app::locale::Locale;

use super::text;

const GAP: &str = "  ";
/// A last column is wrapped in place if it gets this much room, and else stands below its row.
const SENTENCE_MIN: usize = 60;
/// The indentation of a cell below its row.
const BELOW: &str = "    ";
/// A narrower pane has no room to indent the rest of a value.
const YAML_COLUMNS_MIN: usize = 20;
/// A longer line, which would fill a dozen screens, is shown without its middle: it is wrapped for
/// every frame.
const LINE_BYTES_MAX: usize = 32 * 1024;

#[must_use]
pub(crate) fn fitted(output: &str, columns: usize, locale: &Locale) -> Vec<String> {
    fitted_lines(&output.lines().collect::<Vec<_>>(), columns, locale)
}

pub(crate) fn fitted_lines(lines: &[&str], columns: usize, locale: &Locale) -> Vec<String> {
    let mut rest = lines;
    let mut fitted = Vec::new();
    while !rest.is_empty() {
        let table = Table::parse(rest);
        let (block, after) = rest.split_at(table.as_ref().map_or(1, |table| table.rows.len()));
        // A table that fits stays exactly as kubectl has printed it.
        match table.filter(|_| block.iter().any(|line| text::width(line) > columns)) {
            Some(table) => fitted.extend(table.lines(columns, locale)),
            None => fitted.extend(block.iter().flat_map(|line| wrapped(line, columns))),
        }
        rest = after;
    }
    fitted
}

/// Wraps a line under its own indentation.
fn wrapped(line: &str, columns: usize) -> Vec<String> {
    let line = text::abridged(line, LINE_BYTES_MAX);
    let line = text::untabbed(&line);
    if text::width(&line) <= columns {
        return vec![line.into_owned()];
    }
    let words = line.trim_start_matches(' ');
    let indent = &line[..(line.len() - words.len()).min(columns / 2)];
    let key = words.trim_start_matches("- ").split(' ').next().filter(|word| word.ends_with(':'));
    let is_yaml = words.starts_with("- ") || key.is_some() && !indent.is_empty();
    if !is_yaml || columns < YAML_COLUMNS_MIN {
        return text::hanging(indent, words, columns);
    }

    // At the indentation of its key, the rest of a value would read as the next field.
    let mut rows = text::hanging(&format!("{BELOW}{indent}"), words, columns);
    if let Some(first) = rows.first_mut() {
        first.drain(..BELOW.len());
    }
    rows
}

struct Table<'t> {
    /// The header first. All have the same number of cells.
    rows: Vec<Vec<&'t str>>,
}

impl<'t> Table<'t> {
    /// The table that `lines` begin with. `get` writes its header in capitals, `describe`
    /// underlines it.
    fn parse(lines: &[&'t str]) -> Option<Self> {
        let [header, second, ..] = *lines else { return None };
        let is_capitals =
            header.starts_with(char::is_uppercase) && !header.contains(char::is_lowercase);
        // Columns are found by byte offsets, which are columns only in ASCII.
        if !header.is_ascii() || !(is_capitals || second.trim_start().starts_with("----")) {
            return None;
        }

        let starts: Vec<usize> = (0..header.len())
            .filter(|at| !header[*at..].starts_with(' ') && follows_gap(header, *at))
            .collect();
        if starts.len() < 2 {
            return None;
        }

        // The table of the next command may follow at once, and happen to have the same columns.
        let is_header =
            |line: &&str| line.starts_with("NAME") && !line.contains(char::is_lowercase);
        let count = 1 + lines[1..].iter().take_while(|line| !is_header(line)).count();

        let rows: Vec<Vec<&str>> =
            lines[..count].iter().map_while(|line| cells(line, &starts)).collect();
        (rows.len() > 1).then_some(Self { rows })
    }

    fn width(&self, column: usize) -> usize {
        self.rows.iter().map(|row| text::width(row[column])).max().unwrap_or(0)
    }

    /// Whether the column has nothing but `<none>`. The first column never counts as empty.
    fn is_empty(&self, column: usize) -> bool {
        column > 0 && self.rows[1..].iter().all(|row| row[column] == "<none>")
    }

    /// The width of these columns, each with the gap behind it.
    fn offset(&self, part: &[usize]) -> usize {
        part.iter().map(|column| self.width(*column) + GAP.len()).sum()
    }

    fn lines(&self, columns: usize, locale: &Locale) -> Vec<String> {
        let header = &self.rows[0];
        let mut shown = Vec::from_iter(0..header.len());
        let mut hidden = Vec::new();

        while self.offset(&shown) > columns + GAP.len()
            && let Some(place) = shown.iter().rposition(|column| self.is_empty(*column))
        {
            hidden.insert(0, header[shown.remove(place)]);
        }

        // Each further table repeats the column that tells the rows apart.
        let name = header
            .iter()
            .position(|caption| matches!(*caption, "NAME" | "OBJECT" | "Reason"))
            .unwrap_or(0);
        // The first table needs it too, as for the IDs of `crictl ps`.
        if let Some(place) = shown.iter().position(|column| *column == name)
            && place > 1
            && self.offset(&shown[..=place]) > columns + GAP.len()
        {
            shown[1..=place].rotate_right(1);
        }

        let mut lines = Vec::new();
        let mut part = Vec::new();
        for column in shown {
            let is_message =
                column + 1 == header.len() && header[column].eq_ignore_ascii_case("message");
            // A message stays with its row, so that it can be read together with its reason.
            if !is_message && part.len() > 1 && self.offset(&part) + self.width(column) > columns {
                lines.extend(self.part_lines(&part, columns));
                lines.push(String::new());
                part.retain(|earlier| *earlier == name);
            }
            part.push(column);
        }
        lines.extend(self.part_lines(&part, columns));

        if !hidden.is_empty() {
            lines.extend(wrapped(
                &locale.with("prompt-hidden", &[("columns", hidden.join(", ").into())]),
                columns,
            ));
        }
        lines
    }

    /// Some of the columns; the last of them is wrapped.
    fn part_lines(&self, part: &[usize], columns: usize) -> Vec<String> {
        let (last, others) = part.split_last().expect("the first column is never hidden");
        let widths: Vec<usize> =
            others.iter().map(|column| self.width(*column) + GAP.len()).collect();

        let room = columns.saturating_sub(widths.iter().sum());

        let mut lines = Vec::new();
        for row in &self.rows {
            let cells = others.iter().zip(&widths);
            let head: String =
                cells.map(|(column, width)| text::fit(row[*column], *width, "")).collect();
            let cell = text::abridged(row[*last], LINE_BYTES_MAX);
            if text::width(&cell) <= room || others.is_empty() {
                lines.extend(wrapped((head + &cell).trim_end(), columns));
            } else if room >= SENTENCE_MIN {
                lines.extend(text::hanging(&head, &cell, columns));
            } else {
                lines.extend(wrapped(head.trim_end(), columns));
                lines.extend(text::hanging(BELOW, &cell, columns));
            }
        }
        lines
    }
}

/// The cells of a line whose columns begin at `starts`; `None` if it is no row of that table.
fn cells<'t>(line: &'t str, starts: &[usize]) -> Option<Vec<&'t str>> {
    let spaced: Vec<&str> =
        line.split(GAP).map(str::trim).filter(|cell| !cell.is_empty()).collect();
    // The rows that a watch adds are not aligned with the header.
    if spaced.len() == starts.len() {
        return Some(spaced);
    }

    let is_aligned = starts.iter().all(|at| *at >= line.len() || follows_gap(line, *at));
    if spaced.len() < 2 || !is_aligned {
        return None;
    }

    // Some cells are empty or hold a gap, so the line is cut where the header's columns begin.
    let ends = starts[1..].iter().copied().chain([line.len()]);
    let cells = starts
        .iter()
        .zip(ends)
        .map(|(start, end)| &line[line.len().min(*start)..line.len().min(end)]);
    Some(cells.map(str::trim).collect())
}

/// Whether a cell can begin at this byte.
fn follows_gap(line: &str, at: usize) -> bool {
    at == 0 || line.get(..at).is_some_and(|head| head.ends_with(GAP))
}

#[cfg(test)]
mod tests {
    use super::*;

    const PODS: &str = "\
NAME   RESTARTS     CLASS   IP           NOMINATED NODE
web    3 (6s ago)           10.244.1.2   <none>
";

    fn shown(output: &str, columns: usize) -> Vec<String> {
        let lines = fitted(output, columns, &Locale::new(podlab_scenario::Language::English));
        lines.iter().map(|line| line.trim_end().to_owned()).collect()
    }

    #[test]
    fn two_tables_in_a_row_are_fitted_each_by_itself() {
        let output = "NAME   TYPE       PORTS\nweb    NodePort   80/TCP\nNAME   READY      AGE\np      1/1        5s";
        assert_eq!(
            shown(output, 22),
            [
                "NAME  TYPE      PORTS",
                "web   NodePort  80/TCP",
                "NAME   READY      AGE",
                "p      1/1        5s"
            ]
        );
    }

    #[test]
    fn a_table_changes_only_as_much_as_it_must() {
        assert_eq!(shown(PODS, 60), PODS.lines().collect::<Vec<_>>());
        assert_eq!(
            shown(PODS, 40),
            [
                "NAME  RESTARTS    CLASS  IP",
                "web   3 (6s ago)         10.244.1.2",
                "(empty columns hidden: NOMINATED NODE)"
            ]
        );
        assert_eq!(
            shown(PODS, 30)[..5],
            ["NAME  RESTARTS    CLASS", "web   3 (6s ago)", "", "NAME  IP", "web   10.244.1.2"]
        );
    }

    #[test]
    fn every_part_of_a_split_table_has_the_names() {
        let containers = "ID    IMAGE   STATE     NAME\nef8   69347   Running   etcd\n";
        assert_eq!(
            shown(containers, 20),
            ["ID   NAME  IMAGE", "ef8  etcd  69347", "", "NAME  STATE", "etcd  Running"]
        );
    }

    #[test]
    fn a_long_message_gets_the_whole_width() {
        let events = "\
  Type     Reason       Age   From               Message
  ----     ------       ----  ----               -------
  Normal   Scheduled    9s    default-scheduler  Assigned to node-1
  Warning  FailedMount  2s    kubelet            MountVolume.SetUp failed for volume \"data\" : hostPath type check failed: /var/lib/shop/uploads/thumbnails is not a directory
";
        insta::assert_snapshot!(shown(events, 78).join("\n"), @r#"
        Type     Reason       Age   From               Message
        ----     ------       ----  ----               -------
        Normal   Scheduled    9s    default-scheduler  Assigned to node-1
        Warning  FailedMount  2s    kubelet
            MountVolume.SetUp failed for volume "data" : hostPath type check failed:
            /var/lib/shop/uploads/thumbnails is not a directory
        "#);
    }

    #[test]
    fn the_rest_of_a_long_value_is_indented_further_than_its_key() {
        let rows = shown("  message: the pull has failed with reason: denied", 40);
        assert_eq!(rows, ["  message: the pull has failed with", "      reason: denied"]);
    }

    #[test]
    fn any_output_fits_any_width() {
        let output = format!(
            "{PODS}節點節點  é  節點節點節點節點節點\n\nA  B\n----\n      indented words that go on\n"
        );
        for columns in 8..60 {
            assert!(
                shown(&output, columns).iter().all(|line| text::width(line) <= columns),
                "{columns}"
            );
        }
    }
}
