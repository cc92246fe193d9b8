### Papers that the command line writes.

cli-clear-papers = Papers to check and seal: { $folders }
cli-clear-papers-unready = Papers that cannot be written yet: { $count }. The file missing.txt in their folder says why.
