<?xml version="1.0" encoding="UTF-8"?>
<ClinicalDocument xmlns="urn:hl7-org:v3" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance">
 <realmCode code="CN"/>
 <typeId root="2.16.840.1.113883.1.3" extension="POCD_MT000040"/>
 <templateId root="2.16.156.10011.2.1.1.65"/>
 <id root="2.16.156.10011.1.1" extension="aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa"/>
 <code code="C0045" codeSystem="2.16.156.10011.2.4" codeSystemName="卫生信息共享文档规范编码体系"/>
 <title>会诊记录</title>
 <effectiveTime value="20300107090000"/>
 <confidentialityCode code="N" codeSystem="2.16.840.1.113883.5.25" codeSystemName="Confidentiality" displayName="正常访问保密级别"/>
 <languageCode code="zh-CN"/>
 <setId/>
 <versionNumber/>
 <recordTarget typeCode="RCT" contextControlCode="OP">
  <patientRole classCode="PAT">
   <id root="2.16.156.10011.1.11" extension="case1"/>
   <id root="2.16.156.10011.2.5.1.4" extension="p1"/>
   <patient classCode="PSN" determinerCode="INSTANCE">
    <id root="2.16.156.10011.1.3" extension="990101195003071028"/>
    <name>石大妹</name>
    <administrativeGenderCode code="2" codeSystem="2.16.156.10011.2.3.3.4" codeSystemName="生理性别代码表(GB/T 2261.1)" displayName="女性"/>
    <birthTime value="19500307"/>
    <age value="79" unit="岁"/>
   </patient>
  </patientRole>
 </recordTarget>
 <author typeCode="AUT" contextControlCode="OP">
  <time value="20300107090000"/>
  <assignedAuthor classCode="ASSIGNED">
   <id root="2.16.156.10011.1.7" extension="d01"/>
   <assignedPerson><name>曾内科</name></assignedPerson>
  </assignedAuthor>
 </author>
 <custodian typeCode="CST">
  <assignedCustodian classCode="ASSIGNED">
   <representedCustodianOrganization classCode="ORG" determinerCode="INSTANCE">
    <id root="2.16.156.10011.1.5" extension="12990101000000019T"/>
    <name>示范县人民医院</name>
   </representedCustodianOrganization>
  </assignedCustodian>
 </custodian>
 <authenticator>
  <time value="20300107090000"/>
  <signatureCode/>
  <assignedEntity>
   <id root="2.16.156.10011.1.4" extension="d01"/>
   <code displayName="会诊申请医师"/>
   <assignedPerson classCode="PSN" determinerCode="INSTANCE"><name>曾内科</name></assignedPerson>
   <representedOrganization><name>青石村卫生站</name></representedOrganization>
  </assignedEntity>
 </authenticator>
 <authenticator>
  <time value="20300107090000"/>
  <signatureCode/>
  <assignedEntity>
   <id root="2.16.156.10011.1.4" extension="d01"/>
   <code displayName="会诊医师"/>
   <assignedPerson classCode="PSN" determinerCode="INSTANCE"><name>曾内科</name></assignedPerson>
   <representedOrganization><name>示范县人民医院</name></representedOrganization>
  </assignedEntity>
 </authenticator>
 <authenticator>
  <time value="20300107090000"/>
  <signatureCode/>
  <assignedEntity>
   <id/>
   <code displayName="会诊申请医疗机构"/>
   <representedOrganization>
    <asOrganizationPartOf>
     <wholeOrganization>
      <asOrganizationPartOf>
       <wholeOrganization><id root="2.16.156.10011.1.5" extension="--"/><name>青石村卫生站</name></wholeOrganization>
      </asOrganizationPartOf>
     </wholeOrganization>
    </asOrganizationPartOf>
   </representedOrganization>
  </assignedEntity>
 </authenticator>
 <authenticator>
  <time value="20300107090000"/>
  <signatureCode/>
  <assignedEntity>
   <id/>
   <code displayName="会诊所在机构"/>
   <representedOrganization>
    <asOrganizationPartOf>
     <wholeOrganization>
      <asOrganizationPartOf>
       <wholeOrganization><id root="2.16.156.10011.1.5" extension="--"/><name>示范县人民医院</name></wholeOrganization>
      </asOrganizationPartOf>
     </wholeOrganization>
    </asOrganizationPartOf>
   </representedOrganization>
  </assignedEntity>
 </authenticator>
 <relatedDocument typeCode="RPLC"><parentDocument><id/><setId/><versionNumber/></parentDocument></relatedDocument>
 <componentOf>
  <encompassingEncounter>
   <effectiveTime value="20300107090000"/>
   <location>
    <healthCareFacility>
     <serviceProviderOrganization>
      <asOrganizationPartOf classCode="PART">
       <wholeOrganization classCode="ORG" determinerCode="INSTANCE">
        <id root="2.16.156.10011.1.22" extension="--"/>
        <name>--</name>
        <asOrganizationPartOf classCode="PART">
         <wholeOrganization classCode="ORG" determinerCode="INSTANCE">
          <id root="2.16.156.10011.1.21" extension="--"/>
          <name>--</name>
          <asOrganizationPartOf classCode="PART">
           <wholeOrganization classCode="ORG" determinerCode="INSTANCE">
            <id root="2.16.156.10011.1.26" extension="--"/>
            <name>--</name>
            <asOrganizationPartOf classCode="PART">
             <wholeOrganization classCode="ORG" determinerCode="INSTANCE">
              <id root="2.16.156.10011.1.27" extension="--"/>
              <name>--</name>
              <asOrganizationPartOf classCode="PART">
               <wholeOrganization classCode="ORG" determinerCode="INSTANCE">
                <id root="2.16.156.10011.1.5" extension="12990101000000019T"/>
                <name>示范县人民医院</name>
               </wholeOrganization>
              </asOrganizationPartOf>
             </wholeOrganization>
            </asOrganizationPartOf>
           </wholeOrganization>
          </asOrganizationPartOf>
         </wholeOrganization>
        </asOrganizationPartOf>
       </wholeOrganization>
      </asOrganizationPartOf>
     </serviceProviderOrganization>
    </healthCareFacility>
   </location>
  </encompassingEncounter>
 </componentOf>
 <component>
  <structuredBody>
   <component>
    <section>
     <code code="51848-0" displayName="Assessment note" codeSystem="2.16.840.1.113883.6.1" codeSystemName="LOINC"/>
     <text/>
     <entry>
      <observation classCode="OBS" moodCode="EVN">
       <code code="DE06.00.182.00" displayName="病历摘要" codeSystem="2.16.156.10011.2.2.1" codeSystemName="卫生信息数据元目录"/>
       <value xsi:type="ST">头晕一周</value>
      </observation>
     </entry>
    </section>
   </component>
   <component>
    <section>
     <code code="29548-5" displayName="Diagnosis" codeSystem="2.16.840.1.113883.6.1" codeSystemName="LOINC"/>
     <text/>
     <entry>
      <observation classCode="OBS" moodCode="EVN">
       <code code="DE05.01.025.00" displayName="西医诊断名称" codeSystem="2.16.156.10011.2.2.1" codeSystemName="卫生信息数据元目录"/>
       <value xsi:type="ST">高血压</value>
      </observation>
     </entry>
    </section>
   </component>
   <component>
    <section>
     <code displayName="辅助检查"/>
     <text/>
     <entry>
      <observation classCode="OBS" moodCode="EVN">
       <code code="DE04.30.009.00" displayName="辅助检查结果" codeSystem="2.16.156.10011.2.2.1" codeSystemName="卫生信息数据元目录"/>
       <value xsi:type="ST">未附</value>
      </observation>
     </entry>
    </section>
   </component>
   <component>
    <section>
     <code code="18776-5" displayName="TREATMENT PLAN" codeSystem="2.16.840.1.113883.6.1" codeSystemName="LOINC"/>
     <text/>
     <entry>
      <observation classCode="OBS" moodCode="EVN">
       <code code="DE06.00.214.00" displayName="会诊目的" codeSystem="2.16.156.10011.2.2.1" codeSystemName="卫生信息数据元目录"/>
       <value xsi:type="ST">调整用药</value>
      </observation>
     </entry>
    </section>
   </component>
   <component>
    <section>
     <code displayName="会诊原因"/>
     <text/>
     <entry>
      <observation classCode="OBS" moodCode="EVN">
       <code code="DE06.00.319.00" displayName="会诊类型" codeSystem="2.16.156.10011.2.2.1" codeSystemName="卫生信息数据元目录"/>
       <value xsi:type="ST">远程会诊</value>
      </observation>
     </entry>
     <entry>
      <observation classCode="OBS" moodCode="EVN">
       <code code="DE06.00.039.00" displayName="会诊原因" codeSystem="2.16.156.10011.2.2.1" codeSystemName="卫生信息数据元目录"/>
       <value xsi:type="ST">调整用药</value>
      </observation>
     </entry>
    </section>
   </component>
   <component>
    <section>
     <code displayName="会诊意见"/>
     <text/>
     <entry>
      <observation classCode="OBS" moodCode="EVN">
       <code code="DE06.00.018.00" displayName="会诊意见" codeSystem="2.16.156.10011.2.2.1" codeSystemName="卫生信息数据元目录"/>
       <value xsi:type="ST">治疗方案: 限盐 &lt;5 g</value>
      </observation>
     </entry>
    </section>
   </component>
   <component>
    <section>
     <code code="8648-8" displayName="Hospital Course" codeSystem="2.16.840.1.113883.6.1" codeSystemName="LOINC"/>
     <text/>
     <entry>
      <observation classCode="OBS" moodCode="EVN">
       <code code="DE06.00.296.00" displayName="诊疗过程描述" codeSystem="2.16.156.10011.2.2.1" codeSystemName="卫生信息数据元目录"/>
       <value xsi:type="ST">已服降压药</value>
      </observation>
     </entry>
    </section>
   </component>
  </structuredBody>
 </component>
</ClinicalDocument>
