//! `comm`: which lines of two sorted texts are in both.

use std::cmp::Ordering;

use podlab_machine::image::executable::Flavour;

use super::{Outcome, TextTool, lines};

pub(super) fn comm(tool: &TextTool) -> Outcome {
    let [one, two] = tool.inputs.as_slice() else { return Outcome::default() };
    let one = lines(&one.bytes);
    let two = lines(&two.bytes);

    let mut at = [0, 0];
    let mut output = Outcome::default();
    let mut warned = [false; 2];
    let mut has_unpaired = false;
    loop {
        let order = match (one.get(at[0]), two.get(at[1])) {
            (None, None) => break,
            (Some(_), None) => Ordering::Less,
            (None, Some(_)) => Ordering::Greater,
            (Some(one), Some(two)) => one.cmp(two),
        };
        has_unpaired |= order.is_ne();

        let (column, line) = match order {
            Ordering::Less => ('1', one[at[0]]),
            Ordering::Greater => ('2', two[at[1]]),
            Ordering::Equal => ('3', one[at[0]]),
        };
        if !tool.has(column) {
            // A line is indented by one tab for each column before it that is shown.
            let before = ('1'..column).filter(|other| !tool.has(*other)).count();
            output.out.extend_from_slice("\t".repeat(before).as_bytes());
            output.out.extend_from_slice(line);
            output.out.push(b'\n');
        }

        for (side, text) in [&one, &two].into_iter().enumerate() {
            if order.is_eq() || (side == 0) == order.is_lt() {
                at[side] += 1;
                // Order is checked only once a line is unpaired.
                let is_unsorted = text.get(at[side]).is_some_and(|next| *next < text[at[side] - 1]);
                if is_unsorted
                    && has_unpaired
                    && tool.flavour == Flavour::Gnu
                    && !std::mem::replace(&mut warned[side], true)
                {
                    output.err += &format!("file {} is not in sorted order\n", side + 1);
                }
            }
        }
    }

    if !output.err.is_empty() {
        output.err += "input is not in sorted order\n";
        output.code = 1;
    }
    output
}
