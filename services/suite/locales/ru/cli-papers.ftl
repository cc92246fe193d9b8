### Papers that the command line writes.

cli-clear-papers = Документы для проверки и заверения: { $folders }
cli-clear-papers-unready = Пока не сформировано документов: { $count }. Причины указаны в файле missing.txt в их папке.
