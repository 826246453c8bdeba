package main

// chineseEffects translates the Effect of each care.UpgradePass, by its name.
var chineseEffects = map[string]string{
	"correction.skin-tests": "请医生确认皮试阳性的是谁。过敏继续提示；就诊改挂过的，两份病历都提示",
	"ending.cancelled": "0.3 版把停用账号当作离岗，取消了这些事项。本人仍在岗的，「恢复账号」会恢复排班和出诊，" +
		"其余的要重新办理（离岗交接）",
	"ending.stored":      "居民死亡、账户注销或工作人员失去角色后仍未了结的事项，会取消并退款，或者移交。居民和医院会收到通知",
	"ending.suspensions": "这些账号停用时没有说明是否离岗，所以不再取消任何事项。请安全管理员逐个按「登记离岗」或「恢复账号」",
	"identity.consent-forms": "本县没有改写过的告知书换成新版，新版写明了手机端、微信和推荐。" +
		"已有的同意继续有效，不再询问",
	"identity.misnamed-guardians": "这些居民的监护人或代理人，身份证号登记在别的姓名下。不解除任何关系：" +
		"居民所属的卫生站会收到核对证件的待办",
	"identity.narrowed-accounts": "这些账号在新版中权限变小；账号本身不作改动",
	"identity.takeovers": "别的卫生站改过这些居民的身份资料。不撤销任何改动：质控人员会收到待办，逐项保留或恢复。" +
		"两次登记之间未处理的冲突交给所属卫生站，并通知居民",
	"identity.vacancy-covers": "本县没有这一角色的人员，所以这些账号能办理其他机构的事务。这项权限保留为代管，" +
		"安全管理员保留或结束它之前，会报告为故障",
	"notifiable.unreported": "最近 30 天内每个未报告的法定传染病诊断，卫生院都会收到一条待办",
	"payment.accounts": "退了款却没有退药的销售，以及财务已核销而卫生站仍列着的欠费，每笔给财务人员一条对账差异。" +
		"金额不变",
	"prescription.injection-fees": "本县没有设定一般诊疗费包含什么。升级后注射和输液仍另行收费，价格不变。国家政策是包含在内，" +
		"系统管理员可以在门户的 /prescription/fee-rules 改选。列出的卫生站两种收费都有",
	"prescription.local-stops": "旧的批号停售只在一个药房生效。请药师重新停售这一批，或者解除停售",
	"report.held-names":        "这些报告的证件号是某位居民的，姓名却不同。它们继续暂扣，并按「待核实」参与这位居民的用药审核",
	"signature.certificates":   "在用的证书下发到每个卫生站，新的签名只注明证书，不再附带副本",
	"visiting.follows":         "质控人员会收到待办，复核卫生站没有依据而长期保存的档案",
}
