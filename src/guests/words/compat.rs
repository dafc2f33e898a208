//! What released versions had in this crate and podlab no longer uses.

macro_rules! released_words {
    ($($word:ident)*) => {
        /// The words that podlab 0.3 had.
        #[derive(Clone, Copy, Debug, PartialEq, Eq)]
        pub enum Word {
            $($word),*
        }

        impl Word {
            pub const ALL: [Self; 24] = [$(Self::$word),*];
        }

        #[must_use]
        pub fn current_word(word: Word) -> crate::Word {
            match word {
                $(Word::$word => crate::Word::$word),*
            }
        }
    };
}

released_words! {
    Answer Check Claim Entry Fault Finish Hand Hint Home Keys Language Look Next Pause
    Pod Quit Restart Resume Rewind Story Wait WaitGoal Why Write
}

impl Word {
    #[must_use]
    pub fn from_name(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|word| word.name() == name)
    }

    /// The name of its program.
    #[must_use]
    pub fn name(self) -> &'static str {
        current_word(self).name()
    }

    /// Whether so many arguments are right.
    #[must_use]
    pub fn takes(self, count: usize) -> bool {
        current_word(self).takes(count)
    }

    #[must_use]
    pub fn help(self) -> String {
        current_word(self).help()
    }
}
