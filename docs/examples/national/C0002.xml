<?xml version="1.0" encoding="UTF-8"?>
<ClinicalDocument xmlns="urn:hl7-org:v3" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance">
 <realmCode code="CN"/>
 <typeId root="2.16.840.1.113883.1.3" extension="POCD_MT000040"/>
 <templateId root="2.16.156.10011.2.1.1.22"/>
 <id root="2.16.156.10011.1.1" extension="aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa"/>
 <code code="C0002" codeSystem="2.16.156.10011.2.4" codeSystemName="卫生信息共享文档规范编码体系"/>
 <title>门急诊病历</title>
 <effectiveTime value="20300107090000"/>
 <confidentialityCode code="N" codeSystem="2.16.840.1.113883.5.25" codeSystemName="Confidentiality" displayName="正常访问保密级别"/>
 <languageCode code="zh-CN"/>
 <setId/>
 <versionNumber/>
 <recordTarget typeCode="RCT" contextControlCode="OP">
  <patientRole classCode="PAT">
   <id root="2.16.156.10011.1.11" extension="n1"/>
   <id root="2.16.156.10011.2.5.1.4" extension="p1"/>
   <patient classCode="PSN" determinerCode="INSTANCE">
    <id root="2.16.156.10011.1.3" extension="990101195003071028"/>
    <name>石大妹</name>
    <administrativeGenderCode code="2" codeSystem="2.16.156.10011.2.3.3.4" codeSystemName="生理性别代码表(GB/T 2261.1)" displayName="女性"/>
    <birthTime value="19500307"/>
    <age value="79" unit="岁"/>
   </patient>
   <providerOrganization>
    <id root="2.16.156.10011.1.26"/>
    <name>--</name>
    <asOrganizationPartOf>
     <wholeOrganization><id root="2.16.156.10011.1.5" extension="12990101000000019T"/><name>示范县人民医院</name></wholeOrganization>
    </asOrganizationPartOf>
   </providerOrganization>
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
 <legalAuthenticator>
  <time/>
  <signatureCode/>
  <assignedEntity>
   <id root="2.16.156.10011.1.4" extension="d01"/>
   <code displayName="责任医生"/>
   <assignedPerson><name>曾内科</name></assignedPerson>
  </assignedEntity>
 </legalAuthenticator>
 <relatedDocument typeCode="RPLC"><parentDocument><id/><setId/><versionNumber/></parentDocument></relatedDocument>
 <component>
  <structuredBody>
   <component>
    <section>
     <code code="48765-2" displayName="Allergies, adverse reactions, alerts" codeSystem="2.16.840.1.113883.6.1" codeSystemName="LOINC"/>
     <text/>
     <entry>
      <observation classCode="OBS" moodCode="EVN">
       <code code="DE02.10.023.00" displayName="过敏史标志" codeSystem="2.16.156.10011.2.2.1" codeSystemName="卫生信息数据元目录"/>
       <value xsi:type="BL" value="false"/>
       <entryRelationship typeCode="COMP">
        <observation classCode="OBS" moodCode="EVN">
         <code code="DE05.01.022.00" displayName="过敏史" codeSystem="2.16.156.10011.2.2.1" codeSystemName="卫生信息数据元目录"/>
         <value xsi:type="ST">无</value>
        </observation>
       </entryRelationship>
      </observation>
     </entry>
    </section>
   </component>
   <component>
    <section>
     <code code="10154-3" displayName="CHIEF COMPLAINT" codeSystem="2.16.840.1.113883.6.1" codeSystemName="LOINC"/>
     <text/>
     <entry>
      <observation classCode="OBS" moodCode="EVN">
       <code code="DE04.01.119.00" displayName="主诉" codeSystem="2.16.156.10011.2.2.1" codeSystemName="卫生信息数据元目录"/>
       <value xsi:type="ST">咳嗽</value>
      </observation>
     </entry>
    </section>
   </component>
   <component>
    <section>
     <code code="10164-2" displayName="HISTORY OF PRESENT ILLNESS" codeSystem="2.16.840.1.113883.6.1" codeSystemName="LOINC"/>
     <text/>
     <entry>
      <observation classCode="OBS" moodCode="EVN">
       <code code="DE02.10.071.00" displayName="现病史" codeSystem="2.16.156.10011.2.2.1" codeSystemName="卫生信息数据元目录"/>
       <value xsi:type="ST">三天</value>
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
       <code code="DE06.00.196.00" displayName="初诊标志代码" codeSystem="2.16.156.10011.2.2.1" codeSystemName="卫生信息数据元目录"/>
       <value xsi:type="CD" code="2" codeSystem="2.16.156.10011.2.3.2.39" codeSystemName="初诊标志代码表" displayName="复诊"/>
      </observation>
     </entry>
     <entry>
      <observation classCode="OBS" moodCode="EVN">
       <code code="DE05.01.025.00" displayName="诊断名称" codeSystem="2.16.156.10011.2.2.1" codeSystemName="卫生信息数据元目录"/>
       <value xsi:type="ST">感冒</value>
      </observation>
     </entry>
     <entry>
      <observation classCode="OBS" moodCode="EVN">
       <code code="DE05.01.024.00" displayName="诊断代码" codeSystem="2.16.156.10011.2.2.1" codeSystemName="卫生信息数据元目录"/>
       <value xsi:type="CD" code="J06.9" codeSystem="2.16.156.10011.2.3.3.11" codeSystemName="诊断代码表（ICD-10）" displayName="感冒"/>
      </observation>
     </entry>
    </section>
   </component>
   <component>
    <section>
     <code code="46209-3" displayName="Provider Orders" codeSystem="2.16.840.1.113883.6.1" codeSystemName="LOINC"/>
     <text/>
     <entry>
      <observation classCode="OBS" moodCode="EVN">
       <code code="DE06.00.288.00" displayName="医嘱项目内容" codeSystem="2.16.156.10011.2.2.1" codeSystemName="卫生信息数据元目录"/>
       <value xsi:type="ST">多喝水</value>
      </observation>
     </entry>
    </section>
   </component>
  </structuredBody>
 </component>
</ClinicalDocument>
