### What a process says at its start, above all about lost data.

cli-recovery-see = See { $manual }
cli-recovery-start-failed = Tongguan has not started. This command checks the installation, and says what to do: { $command }
cli-recovery-missing-database = { $file } is missing, although it was in use.
cli-recovery-empty-database = { $file } is empty, although it was in use; its data may be in a lost file { $file }-wal.
cli-recovery-put-back = If the file was only moved, put it back.
cli-recovery-was-on-postgres = { $role } has used PostgreSQL, and would now begin with an empty SQLite file. Set { $role }.database.url again. If you do want SQLite, delete { $file }.
cli-recovery-no-database-url = { $role }.database.url is empty, so this process would keep its data in a SQLite file that no other replica sees. Set the address of its PostgreSQL database. If you do want SQLite, set it to sqlite://{ $file }
cli-recovery-restore-with = To restore it, run: { $command }
cli-recovery-start-afresh = To start afresh without these data, move these away: { $files }
cli-recovery-missing-key = The key { $file } is missing, and stored data need it.
cli-recovery-wrong-key = The key { $file } does not open all stored data. Do not overwrite or delete it, because newer data may need it.
cli-recovery-new-token-key = { $file } was missing, so a new key was made, and earlier tokens no longer work. If you did not mean to replace the key: { $remedy }
cli-recovery-damaged-token-key = the token issuer's key is damaged: restore { $file } from a backup, or delete it, which ends all tokens: { $cause }
cli-recovery-too-new = the database of { $role } needs tongguan { $version } or later: start that version, or restore a backup from before the upgrade
cli-recovery-replaced-database = { $file } was replaced or deleted while Tongguan was running. Tongguan has stopped, because further entries would be lost.
    Keep programs that sync folders, such as a cloud drive, away from the data folder. Then start again, and check your last entries. See { $manual }
cli-recovery-unfinished-restore = A restore was begun, and is not finished. Run the same restore command again.
    Only if you mean to go on with the data as they are, delete: { $files }
cli-recovery-clock-ahead = The clock has jumped ahead, from { $from } to { $to } (China). If Tongguan was off for that long, all is well. Otherwise correct the date before you enter anything. No case is ended by its date, and no old data or backups are deleted, for this many hours of running: { $hours }
cli-recovery-clock-back = The clock went back, from { $from } to { $to } (China). If it is wrong now, correct it. If it was wrong before, check the dates of what was entered or issued in that time.
accounts-start-simulator = SIMULATED national maintenance-record system
accounts-start-end = Nothing here is an official permit. Ctrl-C stops.
accounts-start-restored = This is a restored copy. It issues and uses no certificate, and numbers no invoice. Once the original is stopped, run: { $command }
accounts-start-loss = Data were lost ({ $service }). This command says what to do: { $command }
accounts-start-empty = This installation began empty, although there are backups of earlier data.
    To get them back, stop the program, move the folder { $folder } away, and run: { $restore }
    If you meant to start afresh, run: { $acknowledge }
cli-recovery-find-key = This command looks for it in the backups, and says how to get it back: { $command }
