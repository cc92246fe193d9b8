### Papers that the command line writes.

cli-clear-papers = 单证（须核对并盖章）：{ $folders }
cli-clear-papers-unready = 有 { $count } 份单证暂时无法生成，原因见其文件夹中的 missing.txt。
