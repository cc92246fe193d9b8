### The start of the program, and the commands for accounts.

accounts-start-set-up = 请在浏览器中打开以下链接，设置您的公司和账号。链接 24 小时内有效，只能使用一次：
accounts-start-sign-in = 请在浏览器中打开以下链接登录：
accounts-start-command = 尚未创建任何账号。运行以下命令可获得设置链接：{ $command }
accounts-start-api = 程序对接：JSON 接口位于 /v1，文档位于 /docs，令牌可用 { $command } 生成
accounts-cli-reset = 请打开以下链接设置新密码。链接 24 小时内有效，只能使用一次：
accounts-cli-already-set-up = 本系统已完成设置。如无法登录，请运行：{ $command }
accounts-cli-unknown-login = 请指定已有账号的登录名。管理员有：{ $logins }
accounts-start-backups = 每天备份到 { $folder }；请将该文件夹另存一份到其他磁盘
accounts-start-running = 通关已在运行。
accounts-start-no-browser = 无法打开浏览器。请将上面的链接复制到浏览器中打开。
accounts-start-other-version = { $running } 版仍在运行。要使用 { $own } 版，请关闭正在运行的程序窗口，再重新启动本程序。
accounts-start-port-taken = 地址 { $address } 已被其他程序占用，也可能是使用其他数据的通关（如演示）。
    请关闭该程序，或在文本文件 { $file } 的开头写入以下两行，改用其他端口。如该文件已有 listen 设置，请直接修改其中的端口。
    server.listen = "127.0.0.1:7170"
    admin.listen = "127.0.0.1:7171"
accounts-start-window = 使用期间请勿关闭本窗口，关闭后通关即停止运行。您的数据保存在 { $folder }
accounts-start-use-starter = 请通过 { $starter } 启动通关，以便数据始终保存在同一位置。
