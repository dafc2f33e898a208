//! `join`: joins the lines of two sorted files on a common field.

use super::{Input, Outcome, TextTool, lines, lossy_string};

/// A line with its fields.
struct Row {
    key: String,
    fields: Vec<String>,
}

struct Options {
    separator: Option<char>,
    /// The index of the join field in each file.
    keys: [usize; 2],
    /// `-o`: pairs of file number and field index. File 0 is the join field.
    format: Option<Vec<(usize, usize)>>,
    /// `-e`
    empty: String,
}

impl Options {
    fn parse(tool: &TextTool) -> Result<Self, String> {
        let format = tool.arguments.value('o').map(|text| {
            text.split([',', ' '])
                .filter(|part| !part.is_empty())
                .map(parse_field_spec)
                .collect::<Result<Vec<_>, _>>()
        });

        Ok(Self {
            separator: tool.arguments.value('t').and_then(|text| text.chars().next()),
            keys: [key_field(tool, '1')?, key_field(tool, '2')?],
            format: format.transpose()?,
            empty: tool.arguments.value('e').unwrap_or_default(),
        })
    }

    fn rows(&self, text: &Input, side: usize) -> Vec<Row> {
        lines(&text.bytes).into_iter().map(|line| self.parse_row(line, side)).collect()
    }

    fn parse_row(&self, line: &[u8], side: usize) -> Row {
        let line = lossy_string(line);
        let fields: Vec<String> = match self.separator {
            Some(separator) => line.split(separator).map(str::to_owned).collect(),
            None => line
                .split([' ', '\t'])
                .filter(|field| !field.is_empty())
                .map(str::to_owned)
                .collect(),
        };
        Row { key: fields.get(self.keys[side]).cloned().unwrap_or_default(), fields }
    }

    /// Formats a joined pair of rows, or an unpaired row.
    fn format_line(&self, rows: [Option<&Row>; 2]) -> String {
        let key = rows.iter().flatten().next().map(|row| row.key.clone()).unwrap_or_default();
        let field = |side: usize, at: usize| {
            rows[side].and_then(|row| row.fields.get(at)).cloned().unwrap_or_default()
        };

        let mut parts: Vec<String> = match &self.format {
            Some(format) => format
                .iter()
                .map(|(file, at)| match file.checked_sub(1) {
                    None => key.clone(),
                    Some(side) => field(side, *at),
                })
                .collect(),
            None => {
                let others =
                    rows.iter().enumerate().filter_map(|(side, row)| Some((side, (*row)?)));
                let others = others.flat_map(|(side, row)| {
                    row.fields
                        .iter()
                        .enumerate()
                        .filter(move |(at, _)| *at != self.keys[side])
                        .map(|(_, field)| field.clone())
                });
                [key].into_iter().chain(others).collect()
            }
        };

        for part in parts.iter_mut().filter(|part| part.is_empty()) {
            self.empty.clone_into(part);
        }
        parts.join(&self.separator.unwrap_or(' ').to_string()) + "\n"
    }
}

pub(super) fn join(tool: &TextTool) -> Outcome {
    let options = match Options::parse(tool) {
        Ok(options) => options,
        Err(err) => return Outcome { err, code: 1, ..Outcome::default() },
    };

    let [one, two] = tool.inputs.as_slice() else { return Outcome::default() };
    let rows = [options.rows(one, 0), options.rows(two, 1)];

    let has_option = |letter: char, side: &str| {
        tool.arguments.values.iter().any(|(option, text)| *option == letter && text == side)
    };
    let shows_unpaired = ["1", "2"].map(|side| has_option('a', side) || has_option('v', side));
    let only_unpaired = tool.arguments.value('v').is_some();

    let mut at = [0, 0];
    let mut output = Outcome::default();
    let mut has_unpaired = false;
    while at[0] < rows[0].len() || at[1] < rows[1].len() {
        let keys = [0, 1].map(|side| rows[side].get(at[side]).map(|row| row.key.as_str()));
        // An exhausted file sorts last.
        let least = keys.into_iter().flatten().min().unwrap_or_default();
        let run =
            |side: usize| rows[side][at[side]..].iter().take_while(|row| row.key == least).count();
        let runs = [run(0), run(1)];

        for (side, other) in [(0, 1), (1, 0)] {
            if runs[other] == 0 && runs[side] > 0 {
                has_unpaired = true;
                for row in
                    rows[side][at[side]..][..runs[side]].iter().filter(|_| shows_unpaired[side])
                {
                    let pair = if side == 0 { [Some(row), None] } else { [None, Some(row)] };
                    output.out.extend_from_slice(options.format_line(pair).as_bytes());
                }
            }
        }

        if !only_unpaired {
            // Every line with this key in one file pairs with every line with it in the other.
            for row in &rows[0][at[0]..][..runs[0]] {
                for other in &rows[1][at[1]..][..runs[1]] {
                    output.out.extend_from_slice(
                        options.format_line([Some(row), Some(other)]).as_bytes(),
                    );
                }
            }
        }

        for side in [0, 1] {
            at[side] += runs[side];
            let next = at[side];
            let is_unsorted = runs[side] > 0
                && next < rows[side].len()
                && rows[side][next].key < rows[side][next - 1].key;
            let name = &tool.inputs[side].name;
            // Disorder is reported once for each file, and only once a line has gone unpaired.
            if is_unsorted && has_unpaired && !output.err.contains(&format!("{name}:")) {
                let line = lossy_string(lines(&tool.inputs[side].bytes)[next]);
                output.err += &format!("{name}:{}: is not sorted: {line}\n", next + 1);
            }
        }
    }

    if !output.err.is_empty() {
        output.err += "input is not in sorted order\n";
        output.code = 1;
    }
    output
}

/// The index of the join field that `-1` or `-2` names, or else `-j`.
fn key_field(tool: &TextTool, letter: char) -> Result<usize, String> {
    match tool.arguments.value(letter).or_else(|| tool.arguments.value('j')) {
        Some(text) => parse_field_index(&text),
        None => Ok(0),
    }
}

/// Parses an item of `-o`: `FILE.FIELD`, or `0` for the join field.
fn parse_field_spec(text: &str) -> Result<(usize, usize), String> {
    match text.split_once('.') {
        None if text == "0" => Ok((0, 0)),
        Some(("1", field)) => Ok((1, parse_field_index(field)?)),
        Some(("2", field)) => Ok((2, parse_field_index(field)?)),
        _ => Err(format!("invalid field specifier: '{text}'")),
    }
}

fn parse_field_index(text: &str) -> Result<usize, String> {
    match text.parse::<usize>() {
        Ok(number @ 1..) => Ok(number - 1),
        _ => Err(format!("invalid field number: '{text}'")),
    }
}
