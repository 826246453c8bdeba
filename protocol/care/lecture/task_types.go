package lecture

import "xiangyi/protocol/care"

var taskTypes = care.TaskTypeList{
	{
		Reason: "lecture-revision",
		Label:  "讲堂内容修订",
		For:    []care.Role{care.Supervisor},
		Paths:  []string{pathOf("draft", "{id}")},
	},
}
