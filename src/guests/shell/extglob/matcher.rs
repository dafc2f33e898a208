//! Matches extended patterns without backtracking: each element turns the places in the text where
//! it may start into those where it may end.

use podlab_engine::{Sort, SortedSet};
use podlab_guest_common::pattern;

use super::{Element, Repetition, TooComplex};
use crate::ast::Extent;

/// The most steps for one text.
const STEPS_MAX: usize = 4_000_000;

/// Indices into the text, ascending and each once.
type Places = Vec<usize>;

pub(super) struct Matcher<'a> {
    text: &'a [char],
    pub(super) ignores_case: bool,
    /// Only a literal dot matches the dot at the start of a file's name.
    pub(super) is_hidden: bool,
    effort: &'a mut usize,
    steps_left: usize,
}

impl<'a> Matcher<'a> {
    pub(super) fn new(text: &'a [char], effort: &'a mut usize) -> Self {
        Self { text, ignores_case: false, is_hidden: false, effort, steps_left: STEPS_MAX }
    }

    pub(super) fn matches_all(&mut self, elements: &[Element]) -> Result<bool, TooComplex> {
        Ok(self.end_of_match(elements, 0, Extent::Longest)? == Some(self.text.len()))
    }

    pub(super) fn end_of_match(
        &mut self,
        elements: &[Element],
        start: usize,
        extent: Extent,
    ) -> Result<Option<usize>, TooComplex> {
        let ends = self.after_sequence(elements, &[start])?;
        Ok(if extent == Extent::Shortest { ends.first() } else { ends.last() }.copied())
    }

    pub(super) fn spend(&mut self, steps: usize) -> Result<(), TooComplex> {
        *self.effort += steps;
        self.steps_left = self.steps_left.checked_sub(steps).ok_or(TooComplex)?;
        Ok(())
    }

    fn after_sequence(
        &mut self,
        elements: &[Element],
        starts: &[usize],
    ) -> Result<Places, TooComplex> {
        self.spend(1 + starts.len())?;
        let mut places = starts.to_vec();
        for element in elements {
            if places.is_empty() {
                break;
            }
            places = self.after_element(element, places)?;
            self.spend(1 + places.len())?;
        }
        Ok(places)
    }

    fn after_element(
        &mut self,
        element: &Element,
        mut starts: Places,
    ) -> Result<Places, TooComplex> {
        if self.is_hidden && is_wildcard(element) {
            starts.retain(|start| *start > 0);
        }
        if let Element::Bracket(bracket) = element {
            self.spend(bracket.len().saturating_mul(starts.len()))?;
        }

        let length = self.text.len();
        Ok(match element {
            Element::Group(repetition, alternatives) => {
                self.after_group(*repetition, alternatives, starts)?
            }
            Element::Star => starts.first().map_or(Vec::new(), |first| (*first..=length).collect()),
            _ => {
                starts.retain(|at| self.text.get(*at).is_some_and(|c| self.accepts(element, *c)));
                starts.iter().map(|at| at + 1).collect()
            }
        })
    }

    /// For an element that takes one character.
    fn accepts(&self, element: &Element, c: char) -> bool {
        match element {
            Element::Literal(own) if self.ignores_case => own.to_lowercase().eq(c.to_lowercase()),
            Element::Literal(own) => *own == c,
            Element::Bracket(bracket) if self.ignores_case => {
                pattern::matches(&bracket.to_lowercase(), &c.to_lowercase().to_string())
            }
            Element::Bracket(bracket) => pattern::matches(bracket, c.encode_utf8(&mut [0; 4])),
            Element::Any => true,
            Element::Star | Element::Group(..) => unreachable!("they take any number"),
        }
    }

    fn after_group(
        &mut self,
        repetition: Repetition,
        alternatives: &[Vec<Element>],
        starts: Places,
    ) -> Result<Places, TooComplex> {
        let mut ends = match repetition {
            Repetition::Once | Repetition::AtMostOnce => self.after_one(alternatives, &starts)?,
            Repetition::AtLeastOnce | Repetition::Often => {
                self.after_many(alternatives, &starts)?
            }
            Repetition::Not => self.after_other(alternatives, &starts)?,
        };
        if matches!(repetition, Repetition::AtMostOnce | Repetition::Often) {
            ends.extend(starts);
        }
        Ok(in_order(ends))
    }

    fn after_one(
        &mut self,
        alternatives: &[Vec<Element>],
        starts: &[usize],
    ) -> Result<Places, TooComplex> {
        let mut ends = Vec::new();
        for alternative in alternatives {
            ends.extend(self.after_sequence(alternative, starts)?);
        }
        Ok(in_order(ends))
    }

    fn after_many(
        &mut self,
        alternatives: &[Vec<Element>],
        starts: &[usize],
    ) -> Result<Places, TooComplex> {
        let mut reached = SortedSet::new();
        let mut newest = starts.to_vec();
        while !newest.is_empty() {
            newest = self.after_one(alternatives, &newest)?;
            newest.retain(|end| reached.insert(*end));
        }
        Ok(reached.iter().copied().collect())
    }

    /// The ends of the texts that match no alternative.
    fn after_other(
        &mut self,
        alternatives: &[Vec<Element>],
        starts: &[usize],
    ) -> Result<Places, TooComplex> {
        let length = self.text.len();
        let mut ends = Vec::new();
        for &start in starts {
            self.spend(length - start)?;
            let excluded = self.after_one(alternatives, &[start])?;
            ends.extend((start..=length).filter(|end| excluded.binary_search(end).is_err()));
        }
        Ok(in_order(ends))
    }
}

fn is_wildcard(element: &Element) -> bool {
    match element {
        Element::Literal(_) => false,
        Element::Group(repetition, _) => *repetition == Repetition::Not,
        Element::Any | Element::Bracket(_) | Element::Star => true,
    }
}

fn in_order(mut places: Vec<usize>) -> Places {
    places.stable_sort();
    places.dedup();
    places
}
