### What a process says at its start, above all about lost data.

cli-recovery-see = 详见 { $manual }
cli-recovery-start-failed = 通关未能启动。请运行以下命令检查系统并查看处理方法：{ $command } --lang zh
cli-recovery-missing-database = { $file } 不见了，但此前一直在使用。
cli-recovery-empty-database = { $file } 是空的，但此前一直在使用；数据可能在丢失的文件 { $file }-wal 中。
cli-recovery-put-back = 如果只是移走了该文件，请放回原处。
cli-recovery-was-on-postgres = { $role } 此前使用 PostgreSQL，现在却会从一个空的 SQLite 文件开始。请重新设置 { $role }.database.url。如确实要使用 SQLite，请删除 { $file }。
cli-recovery-no-database-url = { $role }.database.url 为空，本进程的数据将保存在其他副本看不到的 SQLite 文件中。请填写其 PostgreSQL 数据库地址。如确实要使用 SQLite，请设为 sqlite://{ $file }
cli-recovery-restore-with = 如需从备份恢复，请运行：{ $command }
cli-recovery-start-afresh = 如要放弃这些数据重新开始，请移走：{ $files }
cli-recovery-missing-key = 密钥 { $file } 不见了，而已保存的数据需要它。
cli-recovery-wrong-key = 密钥 { $file } 无法解密全部已保存的数据。请勿覆盖或删除它，较新的数据可能需要它。
cli-recovery-new-token-key = { $file } 不见了，已生成新密钥，此前签发的令牌全部失效。如果您并非有意更换密钥：{ $remedy }
cli-recovery-damaged-token-key = 令牌签发密钥已损坏：请从备份中复制回 { $file }，或将其删除（所有令牌随之失效）：{ $cause }
cli-recovery-too-new = { $role } 的数据库需要 tongguan { $version } 或更高版本：请启动该版本，或恢复升级前的备份
cli-recovery-replaced-database = { $file } 在通关运行期间被替换或删除。继续录入的数据会丢失，因此通关已停止。
    请勿让网盘等同步软件同步数据文件夹。然后重新启动，并核对最近录入的内容。详见 { $manual }
cli-recovery-unfinished-restore = 有一次恢复尚未完成。请再次运行同一条 restore 命令。
    只有确定要按现有数据继续时，才删除：{ $files }
cli-recovery-clock-ahead = 电脑时钟从 { $from } 跳到了 { $to }（北京时间）。如果通关确实停用了这么久，则无需处理；否则请先校正日期，再录入数据。在接下来 { $hours } 小时的运行时间内，不会因到期而结案，也不会删除旧数据或旧备份。
cli-recovery-clock-back = 电脑时钟从 { $from } 退回到了 { $to }（北京时间）。如果现在的时间不对，请校正；如果是之前的时间不对，请核对那段时间录入或签发内容的日期。
accounts-start-simulator = 模拟的全国汽车维修电子健康档案系统
accounts-start-end = 本系统内容均非官方许可。按 Ctrl-C 停止。
accounts-start-restored = 本系统是从备份恢复的副本，不签发、不使用证书，也不开具发票。原系统停止后，请运行：{ $command }
accounts-start-loss = 发现数据丢失（{ $service }）。处理方法请运行：{ $command } --lang zh
accounts-start-empty = 本系统从空数据启动，但存在以往数据的备份。
    如需找回，请停止程序，移走文件夹 { $folder }，然后运行：{ $restore }
    如确要重新开始，请运行：{ $acknowledge }
cli-recovery-find-key = 以下命令会在备份中查找该密钥，并说明如何找回：{ $command }
