# Every shell of the learner reads this first. Put your own settings into ~/.bashrc.

export PODLAB_PROMPT_MARKS=1
