package cluster

import (
	"context"

	"xiangyi/cloud/connect/llm"
	"xiangyi/protocol"
	"xiangyi/protocol/care/service/education/advice"
	"xiangyi/protocol/host/web"
)

func (n *Node) runLanguageModel(ctx context.Context) {
	(&llm.Worker{Config: n.LLM, Engine: n.local, Store: n.ledger, Log: n.Log}).Run(ctx)
}

func withArticleImport(files map[protocol.ActionName]web.Files) map[protocol.ActionName]web.Files {
	files[advice.ImportAction] = web.Files{Most: advice.MaxImportBytes, Long: advice.ImportTooLarge(), Keep: advice.ReadUpload}
	return files
}
